import { expect, it } from 'vitest'
import { isRequiredFailure } from '../../lib/grading/evaluate/evaluate.ts'
import { setUpMutants } from '../support/mutants.ts'

const loadTask = setUpMutants()

// biome-ignore format: one row per line
it.each([
  ['1.3', 'gossips its last 100 values', 'restart', 'variants/push-forever.ts', "'gossip', messages: [...seen]", "'gossip', messages: [...seen].slice(-100)"],
  ['1.3', 'stops gossiping after 20 s', 'after-idle', 'solution.ts', 'stale.length === 0', 'node.now() - (globalThis.startedAt ??= node.now()) > 20_000 || stale.length === 0'],
  ['1.5', 'queues 100 values per link', 'partitioned-at-startup', 'solution.ts', 'link.unacked.add(', 'if (link.unacked.size < 100) link.unacked.add('],
  ['2.3', 'gossips its last 50 values', 'isolated', 'solution.ts', "[...seen].filter((value) => !remoteValues.has(value))\n    learn(messages)", '[]; learn(messages.slice(-50))'],
  ['3.3', 'announces its last 100 IDs', 'backlog', 'solution.ts', "'i_have', ids }", "'i_have', ids: ids.slice(-100) }"],
  ['3.4', 'accepts 100 values from peers', 'replaced-list', 'solution.ts', 'of messages) seen.add(message)', 'of messages) if (seen.size < 100) seen.add(message)'],
])('%s fails a program that %s', async (task, _, scenario, file, from, to) => {
  const { gradeMutant } = await loadTask(task)
  const [evaluation] = await gradeMutant(file, from, to, scenario)
  expect(evaluation?.findings.some(isRequiredFailure)).toBe(true)
})

// The task allows gossip that never stops, so it doesn't limit traffic after a heal.
it('1.5 accepts a program that forwards duplicates forever, at one batch per link per second', async () => {
  const { gradeMutant } = await loadTask('1.5')
  const evaluations = await gradeMutant('solution.ts', 'if (seen.has(value)) return', '', 'partitioned-mesh')
  expect(
    evaluations.flatMap(({ findings }) => findings.filter(({ finding }) => finding.kind === 'fails')),
  ).toEqual([])
})
