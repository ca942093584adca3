import { expect, it } from 'vitest'
import { entriesRise } from '../../../../exercises/5-beyond-the-track/2-phi-accrual/checks/heartbeats.ts'
import { rightReplay } from '../../../../exercises/5-beyond-the-track/2-phi-accrual/checks/replay.ts'
import grader from '../../../../exercises/5-beyond-the-track/2-phi-accrual/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, detectMistakes, findFailedChecks } from '../../../support/task-grading.ts'

type EntryOf = (startedAt: number, now: number) => number[]

/** Two nodes with a gap of exactly 1 s; n2 is down from 10.5 s to 30 s. Each always answers a φ of 2 and no suspects. */
function runWith(entry: EntryOf) {
  const program = (node: Node) => {
    const [startedAt, peer] = [node.now(), node.peers[0] as string]
    node.every(1000, () =>
      node.send(peer, { type: 'heartbeats', table: { [node.id]: entry(startedAt, node.now()) } }),
    )
    node.on('heartbeats', () => {})
    node.on('suspicion', () => ({ type: 'suspicion_ok', phi: { [peer]: 2 }, suspects: [] }))
  }
  return runPlan(program, {
    ...buildScenarioPlan(grader, 'pair'),
    latency: { kind: 'constant', ms: 10 },
    faults: [{ kind: 'crash', node: 'n2', at: 10_500, restartAt: 30_000 }],
    polls: [{ from: 510, everyMs: 1000, rounds: [[{ type: 'suspicion', threshold: 1 }]] }],
  })
}

const ran = runWith((startedAt, now) => [startedAt, now])

it.each([
  ['with four gaps', 5510, 0],
  ['with five gaps', 6510, 0.217],
  ['after 18.5 gaps of silence', 28_510, 8.034],
  ['in a new generation', 31_510, 0],
  ['without the outage among the gaps', 36_510, 0.217],
])('works out φ %s', (_, moment, phi) => {
  const reading = rightReplay(ran).readings.find(
    ({ node, peer, at }) => node === 'n1' && peer === 'n2' && at === moment,
  )
  expect(reading?.expected).toBeCloseTo(phi, 3)
})

it('refuses made-up answers, and guesses no mistake', () => {
  expect(findFailedChecks(grader, ran)).toEqual(['phi', 'suspects'])
  expect(detectMistakes(grader, ran)).toEqual([])
})

it.each<[string, EntryOf]>([
  ['the generation must be higher', (_, now) => [1, now]],
  ['the generation must stay the same', (_, now) => [now, 1]],
  ['the version must rise', (startedAt) => [startedAt, 1]],
  ['[generation, version] pairs', (_, now) => [now]],
])('says of a wrong entry: %s', (problem, entry) => {
  expect(entriesRise(runWith(entry))).toMatchObject({ message: expect.stringContaining(problem) })
})
