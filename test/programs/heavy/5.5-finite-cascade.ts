const shuffle=(node,a)=>{a=[...a];for(let i=a.length-1;i>0;i--){const j=Math.floor(node.random()*(i+1));[a[i],a[j]]=[a[j],a[i]]}return a}
const pad=(n)=>"lorem-ipsum ".repeat(Math.ceil(n/12))
export default function(node){const inc={},dec={}
const sum=(c)=>Object.values(c).reduce((a,b)=>a+b,0),mg=(a,b)=>{for(const k in b)a[k]=Math.max(a[k]??0,b[k])}
node.on('add',({delta})=>{const c=delta>=0?inc:dec;c[node.id]=(c[node.id]??0)+Math.abs(delta);return{type:'add_ok'}})
node.on('read',()=>({type:'read_ok',value:sum(inc)-sum(dec)}))
// Finite: a node forwards each distinct state on its first 12 receipts, then never again. Plus rounds.
const count=new Map(),ser=(c)=>Object.entries(c).sort(),P=pad(45000*node.peers.length**2)
const rumor=()=>{const key=JSON.stringify([ser(inc),ser(dec)]),n=(count.get(key)??0)+1;count.set(key,n);if(n<=12)for(const p of node.peers)node.send(p,{type:'r',inc,dec,P})}
node.on('r',(b)=>{mg(inc,b.inc);mg(dec,b.dec);rumor()})
node.every(500,()=>{for(const p of node.peers)node.send(p,{type:'g',inc,dec})})
node.on('g',(b)=>{mg(inc,b.inc);mg(dec,b.dec)})
if(node.id==='n1')node.after(10,rumor)}
