import { expect, it } from 'vitest'
import { isRequiredFailure } from '../../../lib/grading/evaluate/evaluate.ts'
import { setUpMutants } from '../../support/mutants.ts'

const loadTask = await setUpMutants()

// biome-ignore format: one bug per line
it.each([
  ['5.1', 'stops probing after 10 min', 'limit-downtime', 'crash-detection', '() => sampleMembers(1)', '() => sampleMembers(Number(performance.now() < 600_000))'],
  ['5.2', 'wraps its version at 1,024', 'limit-uptime', 'valid-entries', '++version', '++version % 1024'],
  ['5.2', 'forgets a silent peer', 'limit-partition', 'phi', 'if (intervals.length < 5)', 'if (elapsedMs > 600_000) peers.delete(id); else if (intervals.length < 5)'],
  ['5.2', 'distrusts a much newer generation', 'limit-downtime', 'phi', 'entry[0] > known.entry[0]', 'entry[0] > known.entry[0] && entry[0] < known.entry[0] + 600_000'],
  ['5.4', 'wraps a total at 256', 'limit-seats', 'sold-out', '?? 0, totalGranted)', '?? 0, totalGranted % 256)'],
  ['5.4', 'ignores a peer that was silent for long', 'limit-partition', 'sold-out', 'received.set(', 'if (received.has(peer) || performance.now() < 600_000) received.set('],
])('%s fails a program that %s', async (task, _, run, check, from, to) => {
  const { gradeMutant } = await loadTask(task)
  const [evaluation] = await gradeMutant('solution.ts', from, to, run)
  expect(evaluation?.findings.filter(isRequiredFailure).map(({ check }) => check.id)).toEqual([check])
})
