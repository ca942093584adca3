/** Each entry is one number, 3 · incarnation + state, so the newer one is the greater. The whole table is sent. */
export default function (node) {
  const states = ['alive', 'suspect', 'dropped']
  const table = Object.fromEntries(node.nodeIds.map((id) => [id, 0]))
  const changedAt = {}
  const stateOf = (id) => states[table[id] % 3]
  const listed = (ids) => ids.filter((id) => stateOf(id) !== 'dropped')
  let awaited

  function raise(id, number) {
    if (number <= table[id]) return
    table[id] = id === node.id ? Math.ceil(number / 3) * 3 : number
    changedAt[id] = performance.now()
  }

  // A ping carries its whole way there and back, so a helper has nothing to remember.
  const sendAlong = ([next, ...route], target) => node.send(next, { type: 'ping', route, target, table })

  node.on('ping', (body) => {
    for (const id of node.nodeIds) raise(id, body.table[id])
    if (body.route.length > 0) sendAlong(body.route, body.target)
    else if (body.target === awaited) awaited = undefined
  })

  node.every(1000, () => {
    if (awaited !== undefined && stateOf(awaited) === 'alive') raise(awaited, table[awaited] + 1)
    for (const id of node.peers) {
      if (stateOf(id) === 'suspect' && performance.now() - changedAt[id] >= 10_000) raise(id, table[id] + 1)
    }
    const pool = listed(node.peers)
    const take = () => pool.splice(Math.floor(Math.random() * pool.length), 1)
    const [target] = take()
    awaited = target
    if (target === undefined) return
    sendAlong([target, node.id], target)
    node.after(300, () => {
      if (awaited !== target) return
      for (const helper of [...take(), ...take(), ...take()])
        sendAlong([helper, target, helper, node.id], target)
    })
  })

  node.on('members', () => ({
    type: 'members_ok',
    members: listed(node.nodeIds).map((id) => ({
      node: id,
      state: stateOf(id),
      incarnation: Math.floor(table[id] / 3),
    })),
  }))
}
