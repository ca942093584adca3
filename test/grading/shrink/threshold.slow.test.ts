import { expect, it } from 'vitest'
import { resolveTask } from '../../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { failedChecks } from '../../../lib/report/report.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'

const harness = await setUpHarness()
const task = resolveTask('4.1', { cwd: process.cwd() })
const grader = await loadGrader(findPackageRoot(), task)

/** Grades a G-Set that gossips `payload`, an expression of `all`, on one limit run. */
async function findFailure(payload: string, scenario: string) {
  const bundle = await harness.bundle(`export default function (node) {
    const elements = new Set()
    node.on('add', ({ element }) => (elements.add(element), { type: 'add_ok' }))
    node.on('state', ({ all }) => void all.forEach((element) => elements.add(element)))
    node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
    node.every(500, () => {
      const all = [...elements]
      for (const peer of node.peers) node.send(peer, { type: 'state', all: ${payload} })
    })
  }`)
  const { report } = await grade({
    task,
    grader: { ...grader, scenarios: grader.scenarios.filter(({ name }) => name === scenario) },
    file: bundle.file,
    bundled: { kind: 'built', bundle },
    seed: 1,
    sandbox: harness.sandbox,
    now: () => 0,
  })
  return failedChecks(report)[0]
}

it.each([
  ['values', 'all.slice(-1000)', 1000, 'passes with 1,000 distinct values, and fails with 1,001'],
  ['value-size', 'all.filter((element) => String(element).length <= 16_384)', 16_384, 'passes with'],
])(
  'bisects a failure at the limit of %s to its threshold',
  async (quantity, payload, passesWith, sentence) => {
    const failure = await findFailure(payload, `limit-${quantity}`)
    expect(failure?.threshold).toEqual({ quantity, passesWith, failsWith: passesWith + 1 })
    expect(failure?.message).toContain(sentence)
  },
)

it("bisects a stdin/stdout node's failure with only the requests that its task lists", async () => {
  const source = readProgram('stdio/3.2-stdio-holds-1000')
  const options = await harness.createGradeOptions('3.2', source)
  const scenarios = options.grader.scenarios.filter(({ name }) => name === 'limit-values')
  const { report } = await grade({ ...options, grader: { ...options.grader, scenarios } })
  expect(failedChecks(report)[0]?.threshold).toEqual({
    quantity: 'values',
    passesWith: 1000,
    failsWith: 1001,
  })
})

it("doesn't blame the limit if the least amount fails too", async () => {
  const failure = await findFailure('[]', 'limit-values')
  expect(failure).toMatchObject({ id: 'convergence' })
  expect(failure?.threshold).toBeUndefined()
})

it('plans the limit runs last, so that they delay no ordinary failure', () => {
  const kinds = planRuns(grader, 1).map(({ scenario }) => scenario.limit !== undefined)
  expect(kinds.slice(kinds.indexOf(true))).toEqual([true, true, true, true, true])
})
