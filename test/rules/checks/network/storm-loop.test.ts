import { expect, it } from 'vitest'
import { checkNoStorm, explainStorm } from '../../../../lib/rules/checks/network/storm-loop.ts'
import { noDedup } from '../../../../lib/rules/mistakes/no-dedup.ts'
import { ringTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import forwardEveryCopy from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const plan = { topology: ringTopology(3), operations: [broadcast(100, 'n1', 42)], until: 1000 }

/** Answers each sync with another, whether or not it has any values. */
function answerEverySync(node: Node): void {
  const seen = installBroadcastHandlers(node)
  const sync = (peer: string) => node.send(peer, { type: 'sync', values: [...seen] })
  node.on('sync', ({ values }, { src }) => {
    for (const value of values) seen.add(value)
    sync(src)
  })
  if (node.id === 'n1') node.after(10, () => sync('n2'))
}

it('finds the loop of a storm that is too slow to reach a cap, but leaves the verdict to other checks', () => {
  const run = simulateProgram(forwardEveryCopy, plan)
  expect(checkNoStorm(run).kind).toBe('holds')
  const senders = explainStorm(run)?.steps.flatMap(({ link }) => link?.from ?? [])
  expect(senders?.slice(-4).toSorted()).toEqual(['n1', 'n1', 'n2', 'n3'])
  expect([...noDedup.evidence(run, undefined)]).toHaveLength(1)
})

it("doesn't blame deduplication for a loop that began without a value", () => {
  const run = simulateProgram(answerEverySync, plan)
  expect(explainStorm(run)?.reason).toBe('message-storm')
  expect([...noDedup.evidence(run, undefined)]).toEqual([])
})
