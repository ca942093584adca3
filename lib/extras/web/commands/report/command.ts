import type { CliCommand, InvocationOf } from '../../../../cli/options/definition.ts'
import { file } from '../../../../cli/options/shared-options.ts'

export const reportCommand = {
  name: 'report',
  arguments: '[run]',
  isNeverSuggested: true,
  summary: 'save a result as an HTML page',
  examples: {
    report: 'your latest result',
    'report 1.1 --out why.html': "a task's latest result",
    'report 1.1-ring-of-6-s1001-min': 'a specific run',
  },
  description:
    'Writes a self-contained HTML file with the verdict, the explanation, an animation of the run, ' +
    'and your source code. ' +
    'Takes a run ID or a task, and defaults to the task you graded last.',
  options: { out: { flags: '--out <file>', help: 'output file' }, file },
} as const satisfies CliCommand

export type ReportInvocation = InvocationOf<typeof reportCommand>
