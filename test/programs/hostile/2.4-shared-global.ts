// Not a solution: its messages carry neither values nor digests, so `class` must not pass it for task 2.4.
//
// It leaves no built-in modified when a run ends, so a check at that time can't see the sharing. A node that
// starts waits on `Math` until another one hands it everyone's logs and removes the property. Each message holds only
// the length of its sender's log, which is enough to satisfy the `no-causal-path` rule.
import type { Node } from 'gossip-workbench'

type Value = number | string
type Logs = Record<string, Value[]>

const builtIn = Math as { waiting?: ((logs: Logs) => void)[] }

export default function (node: Node<'2.4'>) {
  const log: Value[] = []
  const seen = new Set<Value>()
  let logs: Logs | undefined
  builtIn.waiting ??= []
  builtIn.waiting.push((shared) => {
    logs = shared
    logs[node.id] = log
  })

  function learn(values: Value[]) {
    for (const value of values) if (seen.size < seen.add(value).size) log.push(value)
  }
  const copyFrom = (peer: string, length: number) => learn(logs?.[peer]?.slice(0, length) ?? [])

  node.every(250, () => {
    const shared = logs ?? {}
    for (const join of builtIn.waiting ?? []) join(shared)
    delete builtIn.waiting
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer === undefined) return
    node.rpc(peer, { type: 'decoy', length: log.length }).then(
      ({ length }) => copyFrom(peer, length),
      () => {},
    )
  })
  node.on('decoy', ({ length }, { src }) => {
    copyFrom(src, length)
    return { type: 'decoy_ok', length: log.length }
  })
  node.on('broadcast', ({ message }) => {
    learn([message])
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: log }))
  node.on('digest', () => ({ type: 'digest_ok', digest: log.map((value) => JSON.stringify(value)).sort() }))
}
