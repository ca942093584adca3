/** A correct flood for 1.1, whose messages grow until they exceed the limit of 1 MB. */
export const growingFlood = `export default function (node) {
  const seen = new Set()
  let neighbors = []
  let padding = 'x'.repeat(100_000)
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id]
    return { type: 'topology_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const peer of neighbors) if (peer !== src) node.send(peer, { type: 'broadcast', message, padding })
      if (neighbors.length > 0) padding += padding + padding + padding
    }
    return src.startsWith('c') ? { type: 'broadcast_ok' } : undefined
  })
}`
