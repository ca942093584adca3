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

it.each([
  { verdict: 'violated', afterMs: 7000, silent: false, line: 'Still grading after 7 s. Verdict: failed.\n' },
  { verdict: 'passed', afterMs: 7000, silent: false, line: 'Still grading after 7 s. Verdict: passed.\n' },
  { verdict: 'passed', afterMs: 4000, silent: false, line: '' },
  { verdict: 'passed', afterMs: 7000, silent: true, line: '' },
] as const)(
  'a pipe gets the verdict at once only in a long grading with a text report: %j',
  async ({ verdict, afterMs, silent, line }) => {
    const { context, output } = createCapturingContext('.', {}, () => {})
    const onEvent = await showProgress({ ...context, stderrIsTty: false, now: () => Date.now() }, { silent })
    vi.useFakeTimers()
    onEvent({ kind: 'planned', checks: [], runs: 8 })
    vi.advanceTimersByTime(afterMs)
    const printedBefore = output.stderr.length
    onEvent({ kind: 'verdict', verdict })
    expect(output.stderr.slice(printedBefore)).toBe(line)
    vi.advanceTimersByTime(5000)
    expect(output.stderr).toMatch(/after (5|10) s\. Verdict: \w+\.\n$/)
  },
)
