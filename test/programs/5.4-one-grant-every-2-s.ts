// Correct: a donor keeps an outbox of numbered grants, sends each at once, and resends the oldest unacked one every 2 s.
export default function(node){let left=0,n=0;const out=new Map(),got=new Set()
node.on('open',({seats})=>{const L=node.nodeIds.length,i=[...node.nodeIds].sort().indexOf(node.id);left=Math.floor(seats/L)+(i<seats%L?1:0);return{type:'open_ok'}})
node.on('left',()=>({type:'left_ok',left}))
node.on('want',(_,{src})=>{if(!left)return;left--;const id=node.id+':'+n++;out.set(id,src);node.send(src,{type:'give',id})})
node.on('give',({id},{src})=>{if(!got.has(id)){got.add(id);left++}node.send(src,{type:'got',id})})
node.on('got',({id})=>{out.delete(id)})
node.every(2000,()=>{for(const p of node.peers){const e=[...out].find(x=>x[1]==p);if(e)node.send(p,{type:'give',id:e[0]})}})
node.on('buy',async()=>{if(!left){for(const p of node.peers)node.send(p,{type:'want'});for(let i=0;i<20&&!left;i++)await new Promise(r=>setTimeout(r,20))}if(!left)throw node.error(22,'no');left--;return{type:'buy_ok'}})}
