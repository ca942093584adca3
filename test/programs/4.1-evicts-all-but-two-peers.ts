export default function(node){const s=new Set(),m=e=>{for(const x of e)s.add(x)}
node.on('add',({element})=>{s.add(element);return{type:'add_ok'}})
node.on('merge',({elements})=>{m(elements);return{type:'merge_ok'}})
node.on('read',()=>({type:'read_ok',elements:[...s]}))
node.on('x',({e},{src})=>{m(e);miss.set(src,0)})
let live=[...node.peers];const miss=new Map()
node.every(500,()=>{for(const p of live){miss.set(p,(miss.get(p)??0)+1);if(miss.get(p)>30&&live.length>2)live=live.filter(x=>x!==p);node.send(p,{type:'x',e:[...s]})}})}