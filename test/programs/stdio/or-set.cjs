// An OR-Set as a Maelstrom node, with the requests of 4.1 too.
const readline = require('node:readline')

const adds = {}
const tombstones = new Set()
let id
let peers = []
let addCount = 0

const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
const listLive = () => Object.entries(adds).filter(([tag]) => !tombstones.has(tag))

function add(element) {
  adds[`${id}#${++addCount}`] = element
}

const handlers = {
  init(body) {
    id = body.node_id
    peers = body.node_ids.filter((other) => other !== id)
  },
  add: ({ element }) => add(element),
  merge: ({ elements }) => elements.forEach(add),
  remove({ element }) {
    for (const [tag, added] of listLive()) if (added === element) tombstones.add(tag)
  },
  read: () => ({ elements: [...new Set(listLive().map(([, element]) => element))] }),
  gossip(body) {
    Object.assign(adds, body.adds)
    for (const tag of body.tombstones) tombstones.add(tag)
  },
}

readline.createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  const fields = handlers[body.type](body)
  if (body.msg_id !== undefined) send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields })
})

setInterval(() => {
  for (const peer of peers) send(peer, { type: 'gossip', adds, tombstones: [...tombstones] })
}, 200)
