import { expect, it } from 'vitest'
import { showProgress } from '../../../../lib/cli/printing/grading-progress.ts'
import { printReport } from '../../../../lib/cli/printing/print-report.ts'
import { createCapturingContext } from '../../../cli/harness/context.ts'
import { renderApp } from '../../render.tsx'
import { setUpGrading } from './grade-mistake.ts'
import { renderGraded } from './render-graded.ts'

const { events, report } = await setUpGrading()('2.5', 'excessive-hop-delay')
const loadIndex = events.findIndex((event) => event.kind === 'run' && event.trace.plan.scenario === 'load')
const untilLoad = events.slice(0, loadIndex + 1)
const latency = 'The time to reach every node was'

it('grade prints the latency once while it runs, and then offers the calculator', async () => {
  const { context, output } = createCapturingContext('.', {}, () => {})
  const onEvent = await showProgress({ ...context, stderrIsTty: false })
  untilLoad.forEach(onEvent)
  const early = output.stderr
  expect(early).toContain(latency)
  events.slice(untilLoad.length).forEach(onEvent)
  expect(output.stderr).toBe(early)
  await printReport(report, undefined, {}, context)
  expect(output.stdout).toContain('Correct, but values spread too slowly.')
  expect(output.stdout).toContain('fanout 25 --latency 100 --deadline 600')
})

it('the UI shows the latency while it grades', async () => {
  const { press, text } = await renderApp({
    grade: (_task, onEvent, signal) =>
      new Promise((_, reject) => {
        signal.addEventListener('abort', reject)
        untilLoad.forEach(onEvent)
      }),
  })
  await press('enter', 'g')
  expect(text()).toContain('enter see why')
  expect(text()).toContain(latency)
})

it('the result says that the program is too slow, and offers the calculator', async () => {
  const { text } = await renderGraded([events])
  expect(text()).toContain('correct, but too slow')
  expect(text()).toContain('f fanout')
})
