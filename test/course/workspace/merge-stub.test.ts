import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { buildDeclarations } from '../../../bin/build/declarations.mjs'
import tuningGrader from '../../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import { allTasks } from '../../../lib/course/track/load.ts'
import { requireTask } from '../../../lib/course/track/resolve-task.ts'
import { readStub } from '../../../lib/course/track/stubs.ts'
import { mergeStub } from '../../../lib/course/workspace/merge-stub.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { programPath, track } from '../../cli/workbench.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { buildScenarioPlan, findFailedChecks } from '../../support/task-grading.ts'
import { typeCheck } from './type-check.ts'

const harness = await setUpHarness()

const getStub = (number: string) => readStub(requireTask(track, number, '.'))
const readProgram = (number: string, name = 'solution.ts') => readFileSync(programPath(number, name), 'utf8')
const merge = (from: string, to: string, program = readProgram(from)) =>
  mergeStub(program, getStub(from), getStub(to))
const listHandlers = (source: string) => source.match(/^ {2}node\.on\('\w+'/gm) ?? []

describe('every starting point that we offer', () => {
  const pairs = allTasks(track).flatMap(({ number, builds }) => builds.map((from) => ({ from, to: number })))

  it.each(pairs)("keeps the code of $from, and the handlers and helpers of $to's stub", ({ from, to }) => {
    const helpers = getStub(to).match(/^ *(function|export const) \w+/gm) ?? []
    for (const program of [readProgram(from), getStub(from)]) {
      const merged = merge(from, to, program)
      for (const line of program.split('\n')) expect(merged).toContain(line)
      for (const start of [...listHandlers(getStub(to)), ...helpers]) expect(merged).toContain(`\n${start}`)
      expect(listHandlers(merged)).toEqual([...new Set(listHandlers(merged))])
    }
  })

  it('gives a program without type errors, missing names or repeated names', async () => {
    const files = pairs.flatMap(({ from, to }) => [
      [`${from}-solution-${to}.ts`, merge(from, to)],
      [`${from}-stub-${to}.ts`, merge(from, to, getStub(from))],
    ])
    expect(await typeCheck(await buildDeclarations(), Object.fromEntries(files))).toBe('')
  })
})

it("keeps a finished configure, and its variables' defaults", () => {
  const merged = merge('1.1', '1.4')
  expect(merged).toContain('\n  let maxDelayMs = 50\n')
  expect(merged).toContain("\n    maxDelayMs = max_delay_ms\n    return { type: 'configure_ok' }\n")
})

it("adapts the supplied code to the learner's names", () => {
  const merged = merge('1.1', '2.1', 'export default (self) => {\r\n\tconst fanout = () => {}\r\n}\r\n')
  expect(merged).toContain('let fanout2 = 2')
  expect(merged).toContain("self.on('configure', (body) => {\n    fanout2 = body.fanout")
})

it("doesn't repeat a helper that both stubs supply", () => {
  expect(merge('2.3', '2.4', getStub('2.3')).match(/function pickPeers/g)).toHaveLength(1)
})

it.each([
  ['2.3', '4.1'],
  ['4.3', '4.4'],
  ['4.3', '4.5'],
])('keeps the whole stub from %s to %s, whose requests differ', (from, to) => {
  expect(merge(from, to)).toContain(getStub(to))
})

const repliesExplicitly = `export default function (self) {
  const values = new Set()
  self.on('broadcast', ({ message }, request) => {
    if (!values.has(message)) for (const peer of self.peers) self.send(peer, { type: 'broadcast', message })
    values.add(message)
    self.reply(request, { type: 'broadcast_ok' })
  })
  self.on('read', (_, request) => self.reply(request, { type: 'read_ok', messages: [...values] }))
}
`

it.each([
  ['our solution', readProgram('2.3')],
  ['push', readProgram('2.3', 'variants/push-only.ts')],
  ['a push-pull loop', readProgram('2.3', 'variants/push-pull-loop.ts')],
  ['explicit replies and forwarded broadcasts', repliesExplicitly],
])('reports the right gossip_stats in 2.5, starting from 2.3 with %s', async (_, program) => {
  const traces = await harness.run(merge('2.3', '2.5', program), buildScenarioPlan(tuningGrader, 'mesh-5'))
  const runs = traces.map((trace) => new Run(trace))
  expect(runs[0]?.exchanges('gossip_stats').at(-1)?.reply.gossip_messages_sent).toBeGreaterThan(0)
  expect(runs.flatMap((run) => findFailedChecks(tuningGrader, run))).toEqual([])
})
