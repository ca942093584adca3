import { readFileSync } from 'node:fs'
import { expect, it, vi } from 'vitest'
import { mistakeFile } from '../../../lib/course/study/key-mistakes.ts'
import { unusualDataTag } from '../../../lib/course/track/data-hint.ts'
import { pickNextHint } from '../../../lib/course/track/next-hint.ts'
import { readTaskHints } from '../../../lib/course/track/task-text.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { addDataDiagnosis } from '../../../lib/grading/grade/refine-counterexample.ts'
import { reportJudgment } from '../../../lib/grading/grade/report-judgment.ts'
import { runScenarios } from '../../../lib/grading/grade/run-scenarios.ts'
import { decideVerdict } from '../../../lib/grading/grade/verdict.ts'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../../lib/render/format/symbols.ts'
import { renderBriefReport } from '../../../lib/render/print/brief-report.ts'
import { renderReport } from '../../../lib/render/print/report-text.ts'
import { listHintedCauses } from '../../../lib/report/report.ts'
import { reportSchema } from '../../../lib/report/report-schema.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'

const harness = await setUpHarness()

/** Judges the first run of one scenario. */
async function judge(task: string, scenario: string, source: string) {
  const options = await harness.createGradeOptions(task, source)
  const runs = planRuns(options.grader, 1).filter(({ plan }) => plan.scenario === scenario)
  const job = await buildJob(options, runs.slice(0, 1))
  return { job, judgment: await decideVerdict(job, await runScenarios(job)) }
}

async function report(...args: Parameters<typeof judge>) {
  const { job, judgment } = await judge(...args)
  return (await reportJudgment(job, judgment)).report
}

const echo = (reply: string) => `export default (node) => node.on('echo', ({ echo }) => ${reply})`
const store = (add: string, list: string) => `export default (node) => {
  const seen = {}
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }) => { ${add}; return { type: 'broadcast_ok' } })
  node.on('read', () => ({ type: 'read_ok', messages: ${list} }))
}`
const readMistake = async (task: string, slug: string) =>
  readFileSync(mistakeFile((await harness.createGradeOptions(task)).task, slug), 'utf8')

const dropsNull = echo("({ type: 'echo_ok', echo: echo ?? 'default' })")
const crashesOnNull = echo("({ type: 'echo_ok', echo: (echo.length, echo) })")

it.each([
  ['a wrong reply', dropsNull, 'violated'],
  ['a crash', crashesOnNull, 'threw'],
])('traces %s to its value, and says that first', async (_, source, verdict) => {
  const graded = await report('0.1', 'one-client', source)
  expect(reportSchema.parse(graded)).toMatchObject({
    verdict,
    mistakes: [{ slug: 'drops-falsy-values', unusualData: { value: null, othersMadePlain: 0 } }],
  })
  const style = { width: 200, paint: paintPlain, symbols: unicodeSymbols, base: '/' }
  for (const render of [renderBriefReport, renderReport]) {
    const lines = render(graded, style)
    expect(lines[lines.indexOf('') + 1]).toBe('This run passes with the value 5555. It fails with null.')
    expect(lines.join()).not.toContain('Likely cause')
  }
})

it('names a falsy value that gets no reply', async () => {
  const { mistakes } = await report('0.1', 'one-client', echo("echo ? { type: 'echo_ok', echo } : undefined"))
  expect(mistakes).toMatchObject([{ slug: 'drops-falsy-values' }])
})

it('names numbers that are read back as strings, in a scripted run', async () => {
  const graded = await report('1.1', 'one-node', store('seen[message] = true', 'Object.keys(seen)'))
  expect(graded.mistakes).toMatchObject([{ slug: 'type-coercion', unusualData: { value: 0 } }])
  const hints = readTaskHints((await harness.createGradeOptions('1.1')).task)
  expect(pickNextHint(hints, [], listHintedCauses(graded))?.checks).toEqual([unusualDataTag])
})

it("names a store's key", async () => {
  const { mistakes } = await report('4.3', 'script', await readMistake('4.3', 'object-as-map'))
  expect(mistakes).toMatchObject([
    { slug: 'object-as-map', unusualData: { role: 'key', value: 'constructor' } },
  ])
})

it('advises a way to send a Map that works in a message that clients also send', async () => {
  const source = readProgram('4.3-proto-key')
  const { mistakes } = await report('4.3', 'slow-clock', source)
  const advised = mistakes[0]?.fix.match(/Send a Map as (\S+?),? /)?.[1]
  const repaired = source
    .replace('const entries: Record<string, Entry> = {}', 'const map = new Map()')
    .replace('entries[key] = store.get(key)!', 'map.set(key, store.get(key))')
    .replace("'kv_merge', entries }", `'kv_merge', entries: ${advised} }`)
    .replace('[key, e] of Object.entries(entries)) if', '[key, e] of map) if')
  expect(await report('4.3', 'slow-clock', repaired)).toMatchObject({ verdict: 'passed' })
})

it.each([
  ['loses every value', '0.1', 'one-client', echo("({ type: 'echo_ok', echo: 'default' })")],
  ['stores nothing', '1.1', 'one-node', store('', '[]')],
  ['also fails in another way', '0.1', 'one-client', echo("({ type: 'echo_ok', echo: [echo.length] })")],
])("doesn't blame data if the program %s", async (_, task, scenario, source) => {
  const graded = await report(task, scenario, source)
  expect(graded.verdict).not.toBe('passed')
  expect(listHintedCauses(graded)).toEqual([])
})

it('reruns nothing if the failing run has only plain data', async () => {
  const { job, judgment } = await judge('1.1', 'grid-5x5', await readMistake('1.1', 'never-forwards'))
  expect(judgment.verdict.verdict).toBe('violated')
  const run = vi.spyOn(job.sandbox, 'run')
  await addDataDiagnosis(job, judgment)
  expect(run).not.toHaveBeenCalled()
  run.mockRestore()
})
