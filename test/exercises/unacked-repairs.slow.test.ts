import { expect, it } from 'vitest'
import { isRequiredFailure } from '../../lib/grading/evaluate/evaluate.ts'
import { setUpMutants } from '../support/mutants.ts'

const loadTask = await setUpMutants()

const syncRounds = `node.every(syncIntervalMs, () => {
    for (const neighbor of neighbors)
      node.send(neighbor, { type: 'sync', messages: [...seen] })
  })`

/** Records a set as delivered when it's sent, or, once fixed, when the peer acks it. */
const definePush = (isFixed: boolean) => `
  const delivered = new Map()
  function push(peer) {
    const { size } = seen
    if (delivered.get(peer) === size) return
    if (${!isFixed}) delivered.set(peer, size)
    node.rpc(peer, { type: 'push', messages: [...seen] }).then(() => delivered.set(peer, size), () => {})
  }
  node.on('push', ({ messages }) => {
    for (const value of messages) seen.add(value)
    return { type: 'push_ok' }
  })`

it.each([
  {
    task: '1.5',
    scenario: 'one-way',
    check: 'convergence',
    evidence: 'it hears from the peer',
    from: syncRounds,
    rounds: `node.every(500, () => neighbors.forEach((peer) => node.send(peer, { type: 'ping' })))
      node.on('ping', (_, { src }) => push(src))`,
  },
  {
    task: '1.5',
    scenario: 'lost-repair',
    check: 'convergence',
    evidence: 'the peer replies to a ping',
    from: syncRounds,
    rounds: `node.every(1000, () => {
        for (const peer of neighbors) node.rpc(peer, { type: 'ping' }).then(() => push(peer), () => {})
      })
      node.on('ping', () => ({ type: 'ping_ok' }))`,
  },
  {
    task: '3.4',
    scenario: 'shortened-list',
    check: 'group-convergence',
    evidence: "the peer isn't on its own blocklist",
    from: `node.every(gossipIntervalMs, () => {
    for (const peer of pickPeers(fanout))
      send(peer, { type: 'gossip_sync', messages: [...seen] })
  })`,
    rounds: 'node.every(500, () => node.peers.filter((peer) => !blocked.has(peer)).forEach(push))',
  },
])(
  '$task fails a node that assumes delivery if $evidence',
  async ({ task, scenario, check, from, rounds }) => {
    const { gradeMutant } = await loadTask(task)
    const runs = [1001, 2002].map((seed) => `${scenario}:${seed}`).join(' ')
    async function findFailures(isFixed: boolean) {
      const results = await gradeMutant('solution.ts', from, rounds + definePush(isFixed), runs)
      return results.map(({ findings }) => findings.filter(isRequiredFailure).map(({ check }) => check.id))
    }
    expect(await findFailures(false)).toEqual([[check], [check]])
    expect(await findFailures(true)).toEqual([[], []])
  },
)
