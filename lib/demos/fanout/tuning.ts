import type { Report } from '../../report/report.ts'

/** The task whose latency the calculator predicts. The fanout and the interval are 2.3's, as a starting point. */
export const tuningModel = {
  task: '2.5',
  settings: { nodes: 25, model: 'forever', fanout: 2, intervalMs: 200, latencyMs: 100, deadlineMs: 600 },
} as const

/** Whether a result should offer the calculator, because the program missed one of that task's budgets. */
export function needsTuning({ task, checks }: Pick<Report, 'task' | 'checks'>): boolean {
  return (
    task === tuningModel.task && checks.some(({ required, traffic }) => required && traffic !== undefined)
  )
}
