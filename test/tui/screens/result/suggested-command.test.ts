import { expect, it } from 'vitest'
import type { Report } from '../../../../lib/report/report.ts'
import { violatedReport } from '../../../render/reports.ts'
import { gradeAs } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'

it.each([80, 60])('shows the whole suggested command at %i columns', async (columns) => {
  const file = '/elsewhere/gossip-workspace/go-tasks/1.5-partition-healing/main.go'
  const test = { workload: 'broadcast', nodeCount: 5, timeLimit: 20, rate: 10, nemesis: 'partition' }
  const report: Report = {
    ...violatedReport,
    verdict: 'threw',
    fatalError: 'It exited.',
    mistakes: [],
    originalExercise: { name: 'Gossip Glomers 3c', test, commandLine: ['./node', file] },
  }
  const { press } = await renderApp({ grade: gradeAs(report) }, { columns, rows: 24 }, true)
  const screen = await press('enter', 'g')
  const command = `test -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition --real --bin ./node ${file}`
  const squeeze = (text: string) => text.replace(/[\s│]/g, '')
  expect(squeeze(screen)).toContain(squeeze(command))
})
