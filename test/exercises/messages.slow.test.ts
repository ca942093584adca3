import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import { createPlaygroundPlan } from '../../lib/playground/play/setup.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { toIntegerGrader } from '../../lib/rules/grader/integer-grader.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { buildSeededPlan, planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { findContractViolation } from '../../lib/simulator/protocol/contract.ts'
import type { Body } from '../../lib/simulator/protocol/message.ts'
import { hasValueFields } from '../../lib/simulator/trace/integer-values.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'

const { sandbox } = await setUpHarness()
const tasks = await Promise.all(
  allTasks(loadTrack(findPackageRoot())).map(async (task) => {
    const grader = await loadGrader(findPackageRoot(), task)
    return { number: task.number, task, grader }
  }),
)

/** Everything that the harness can send to a node in this task, apart from `init`. */
function listRequests(grader: Grader): Body[] {
  const plans: Plan[] = [
    ...grader.scenarios.flatMap((scenario) =>
      [1001, 1002, 1003].map((seed) => buildSeededPlan(scenario, seed)),
    ),
    createPlaygroundPlan(grader, { seed: 1 }),
  ]
  return plans.flatMap(({ topology, operations, polls = [], observe }) => [
    ...(topology ? [{ type: 'topology' }] : []),
    ...operations.map(({ body }) => body),
    ...polls.flatMap(({ rounds }) => rounds.flat()),
    ...(observe ? [observe.request] : []),
  ])
}

// Maelstrom's Go library exits on a message type that has no handler.
it.each(tasks)('sends only the message types that task $number lists', ({ task, grader }) => {
  const text = readFileSync(join(task.folder, 'README.md'), 'utf8').replace(/\bno\s+`\w+`/g, '')
  const types = new Set(listRequests(grader).map(({ type }) => type))
  expect([...types].filter((type) => !new RegExp(`[\`"']${type}\\b`).test(text))).toEqual([])
})

it.each(tasks)(
  "shows a valid example of each request and reply in task $number's Goal",
  ({ task, grader }) => {
    const text = readFileSync(join(task.folder, 'README.md'), 'utf8')
    const [, block = ''] = /## Goal.*?```json5\n(.*?)```/s.exec(text) ?? []
    const literals = block.replace(/ *\/\/.*/g, '').match(/\{ type:.*?\}$/gms) ?? []
    const examples = literals.map((literal): Body => runInNewContext(`(${literal})`))
    const replies = Object.values(grader.replySchemas).map(({ type, fields }) => [type, fields])
    const contract = { ...grader.contract, ...Object.fromEntries(replies) }
    expect(examples.flatMap((body) => findContractViolation(contract, body) ?? [])).toEqual([])
    const expected = Object.keys(grader.contract).flatMap((type) => [type, `${type}_ok`])
    expect(expected.filter((type) => !examples.some((body) => body.type === type))).toEqual([])
  },
)

describe.each(tasks.filter(({ grader }) => hasValueFields(grader.contract)))(
  'task $number for a stdin/stdout node',
  ({ task, grader: original }) => {
    const grader = toIntegerGrader(original)

    it('sends only non-negative 32-bit integers', () => {
      const fields = ['message', 'messages', 'value', 'element', 'elements', 'add_set', 'remove_set']
      const values = listRequests(grader).flatMap((body) => fields.flatMap((field) => body[field] ?? []))
      expect(values.length).toBeGreaterThan(0)
      expect(values.filter((value) => value !== (Number(value) & 0x7fffffff))).toEqual([])
    })

    it('passes the reference solution and meets the coverage goals', async () => {
      // Scripts are the runs whose expected replies change too. Set ALL_PROGRAMS=1 to run every scenario.
      const runs = planRuns(grader, 1).filter(
        ({ plan }) => plan.seed === 1001 && (plan.nodes.length === 1 || process.env.ALL_PROGRAMS),
      )
      const options = { task, grader, file: solutionFile(task), seed: 1, sandbox, now: () => 0 }
      const { report } = await gradeRuns(options, runs)
      expect(report.checks.filter(({ status, required }) => required && status === 'failed')).toEqual([])
      expect(report.verdict).toBe('passed')
    }, 120_000)
  },
)

// Existing Maelstrom nodes, in any language, are graded on these tasks.
it.each(tasks.filter(({ number }) => ['1.1', '1.5', '2.5', '4.1'].includes(number)))(
  "explains the mistakes of task $number without the workbench's node API",
  ({ grader }) => {
    const texts = grader.mistakes.flatMap(({ title, cause, fix }) => [title, cause, fix])
    const nodeApi = /\bnode\.\w|timeoutMs|\bawait\b|\ba Set\b|returns nothing|returning from/
    expect(texts.filter((text) => nodeApi.test(text))).toEqual([])
  },
)
