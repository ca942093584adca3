import { afterEach, expect, it, vi } from 'vitest'
import { showProgress } from '../../lib/cli/printing/grading-progress.ts'
import { growingFlood } from '../grading/heavy/growing-flood.ts'
import { createCapturingContext } from './harness/context.ts'
import { runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

afterEach(() => vi.useRealTimers())

it('a run that is too heavy is an error in JUnit, and its replay exits with 3', async () => {
  const cwd = createTempDir({ 'node.js': growingFlood })
  const junit = await runWorkbench('grade 1.1 --file node.js --reporter junit', { cwd })
  expect(junit.stdout).toMatch(/<testsuites [^>]*failures="0" errors="1"/)
  expect(junit.stdout).toContain('<error ')
  expect((await runWorkbench('replay 1.1-line-of-5-s1001 --file node.js', { cwd })).code).toBe(3)
})

it('a pipe gets progress on stderr only while a long grading lasts', async () => {
  const { context, output } = createCapturingContext('.', {}, () => {})
  const onEvent = await showProgress({ ...context, stderrIsTty: false, now: () => Date.now() })
  vi.useFakeTimers()
  onEvent({ kind: 'planned', checks: [], runs: 8 })
  vi.advanceTimersByTime(4900)
  expect(output.stderr).toBe('')
  vi.advanceTimersByTime(100)
  onEvent({ kind: 'done', report: undefined as never })
  vi.advanceTimersByTime(60_000)
  expect(output).toEqual({
    stdout: '',
    stderr: 'Still grading after 5 s. 8 runs queued.\n',
  })
})

/** Reaches the verdict after `afterMs`, and then keeps working for 11 s. Returns the lines on stderr. */
async function logVerdict(verdict: 'passed' | 'violated', afterMs: number, silent = false) {
  const { context, output } = createCapturingContext('.', {}, () => {})
  const onEvent = await showProgress({ ...context, stderrIsTty: false, now: () => Date.now() }, { silent })
  vi.useFakeTimers()
  onEvent({ kind: 'planned', checks: [], runs: 8 })
  vi.advanceTimersByTime(afterMs)
  onEvent({ kind: 'verdict', verdict })
  if (verdict === 'passed') onEvent({ kind: 'stage', stage: 'debriefing' })
  vi.advanceTimersByTime(11_000)
  return output.stderr.trimEnd().split('\n')
}

it('a pipe hears of a failure at once in a long grading, and only once', async () => {
  expect(await logVerdict('violated', 9900)).toEqual([
    'Still grading after 5 s. 8 runs queued.',
    'Still grading after 10 s. Verdict: failed.',
    'Still grading after 15 s.',
    'Still grading after 20 s.',
  ])
})

it('a quick failure waits for the first line of progress', async () => {
  expect(await logVerdict('violated', 1000)).toEqual([
    'Still grading after 5 s. Verdict: failed.',
    'Still grading after 10 s.',
  ])
})

it('a pipe gets a pass only from the report', async () => {
  expect(await logVerdict('passed', 7000)).toEqual([
    'Still grading after 5 s. 8 runs queued.',
    'Still grading after 10 s. Preparing the debrief.',
    'Still grading after 15 s. Preparing the debrief.',
  ])
})

it('a machine-readable report has the only verdict', async () => {
  expect((await logVerdict('violated', 7000, true)).join()).not.toContain('Verdict')
})
