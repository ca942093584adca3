const shuffle=(node,a)=>{a=[...a];for(let i=a.length-1;i>0;i--){const j=Math.floor(node.random()*(i+1));[a[i],a[j]]=[a[j],a[i]]}return a}
const pad=(n)=>"lorem-ipsum ".repeat(Math.ceil(n/12))
// Stop-and-wait: one request in flight per peer. The next one goes out after the reply or the timeout.
export default function(node){const inc={},dec={}
const sum=(c)=>Object.values(c).reduce((a,b)=>a+b,0),mg=(a,b)=>{for(const k in b)a[k]=Math.max(a[k]??0,b[k])}
node.on('add',({delta})=>{const c=delta>=0?inc:dec;c[node.id]=(c[node.id]??0)+Math.abs(delta);return{type:'add_ok'}})
node.on('read',()=>({type:'read_ok',value:sum(inc)-sum(dec)}))
node.on('g',(b)=>{mg(inc,b.inc);mg(dec,b.dec);return{type:'g_ok'}})
for(const p of node.peers)node.after(10,async()=>{for(;;){try{await node.rpc(p,{type:'g',inc,dec,p:pad(6000)})}catch{}}})}
