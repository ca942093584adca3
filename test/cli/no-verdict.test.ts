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
  onEvent({ kind: 'verdict', verdict: 'violated' })
  vi.advanceTimersByTime(5000)
  onEvent({ kind: 'done', report: undefined as never })
  vi.advanceTimersByTime(60_000)
  expect(output).toEqual({
    stdout: '',
    stderr: 'Still grading after 5 s. 8 runs queued.\nStill grading after 10 s. Verdict: failed.\n',
  })
})
