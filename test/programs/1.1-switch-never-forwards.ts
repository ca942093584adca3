export default function (node) {
  const seen = new Set()
  const maxForwarded = 0
  function handle({ type, message }) {
    switch (type) {
      case 'topology':
        return { type: 'topology_ok' }
      case 'broadcast':
        seen.add(message)
        if (seen.size <= maxForwarded) node.send('n2', { type, message })
        return { type: 'broadcast_ok' }
    }
    return { type: 'read_ok', messages: [...seen] }
  }
  for (const type of ['topology', 'broadcast', 'read']) node.on(type, handle)
}
