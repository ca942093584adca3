import { expect, it } from 'vitest'
import { RealTimeRunner } from '../../../../lib/extras/maelstrom/processes/real-time-runner.ts'
import { buildTestPlan } from '../../../../lib/extras/maelstrom/workloads/plan.ts'
import { toTestSettings } from '../../../../lib/extras/maelstrom/workloads/settings.ts'

const formatReport = (lines: number[]) =>
  [
    'WARNING: DATA RACE',
    ...lines.map((line) => `Write at 0x01 by goroutine 7:\n  main.add()\n      /app/main.go:${line} +0x1`),
    '='.repeat(18),
  ].join('\n')

it.each([
  { reports: [[5], [6, 7]], shown: [6, 7] },
  { reports: [[5], [6]], shown: [5] },
])('of races at lines $reports, a run ends with $shown', async ({ reports, shown }) => {
  const script = `console.error(${JSON.stringify(reports.map(formatReport).join('\n'))}); setTimeout(() => {}, 300)`
  const runner = new RealTimeRunner(
    { program: process.execPath, args: ['-e', script], cwd: process.cwd() },
    { now: () => performance.now(), date: Date.now, onSpawn() {}, onExit() {} },
  )
  const [result] = await runner.run([buildTestPlan(toTestSettings({ workload: 'echo', seed: 1 }))])
  expect(result?.trace.end).toMatchObject({
    kind: 'data-race',
    race: { accesses: shown.map((line) => ({ line })) },
  })
})
