import type { CliCommand, InvocationOf } from '../definition.ts'
import { json } from '../shared-options.ts'

export const listCommand = {
  name: 'list',
  summary: 'list the tasks and your progress',
  examples: {
    list: 'every task with its status and stars',
    'list --json': 'as JSON',
  },
  description: 'Lists the tasks in order, with your progress in this workspace.',
  options: { json },
} as const satisfies CliCommand

export type ListInvocation = InvocationOf<typeof listCommand>
