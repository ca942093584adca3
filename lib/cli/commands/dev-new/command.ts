import type { CliCommand } from '../../options/definition.ts'

export const devNewCommand = {
  name: 'new',
  arguments: '<number> <name>',
  summary: 'scaffold a task',
  examples: { 'dev new 1.6 unique-ids': 'create a small working task' },
  description: "Creates a task's folders in exercises/ and solutions/, with an example of each file.",
  options: {},
} as const satisfies CliCommand
