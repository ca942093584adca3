import type { Report } from '../../../grading/grade/report.ts'

/** Suggests commands to run after grading. */
export function renderNextSteps({ task, verdict }: Pick<Report, 'task' | 'verdict'>): string[] {
  if (verdict === 'passed')
    return [
      `See the reference solution: npx workbench solution ${task}`,
      `Practice explaining it: npx workbench interview --task ${task}`,
      'See what comes next: npx workbench status',
    ]
  return [
    `Get a hint: npx workbench hint ${task}`,
    `Look up the terms: npx workbench concepts --task ${task}`,
  ]
}
