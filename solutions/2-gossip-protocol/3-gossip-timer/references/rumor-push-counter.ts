/**
 * Rumor mongering with push, feedback and a counter (Demers et al., 1987, Table 1). In each cycle, an infective node
 * sends the rumor to a random peer. It loses interest after `k` cycles in a row in which the peer didn't need it.
 */
import type { Node } from 'gossip-workbench'

const cycleMs = 100

export default function (node: Node) {
  let learnedInCycle: number | undefined
  const getCycle = () => Math.floor(node.now() / cycleMs)
  const waitForNextCycle = () =>
    new Promise<void>((resolve) => node.after(cycleMs - (node.now() % cycleMs), resolve))

  async function spread(k: number) {
    for (let unneeded = 0; unneeded < k;) {
      await waitForNextCycle()
      const peer = node.peers[Math.floor(node.random() * node.peers.length)] as string
      const { wasNeeded } = await node.rpc(peer, { type: 'rumor', k })
      unneeded = wasNeeded ? 0 : unneeded + 1
    }
  }

  function learn(k: number) {
    if (learnedInCycle !== undefined) return
    learnedInCycle = getCycle()
    void spread(k)
  }

  node.on('start', ({ k }) => {
    learn(k)
    return { type: 'start_ok' }
  })

  node.on('rumor', ({ k }) => {
    learn(k)
    // The contacts of one cycle count as simultaneous, so all of them are needed if the first one is.
    return { type: 'rumor_ok', wasNeeded: learnedInCycle === getCycle() }
  })
}
