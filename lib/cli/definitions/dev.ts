import type { CliCommand } from '../commands/definition.ts'

export const devCommands: CliCommand[] = [
  {
    name: 'check',
    summary: 'verify the tasks and their graders',
    examples: {
      'dev check': 'every task, with a few seeds',
      'dev check --task 1.1 --seeds 200': 'one task, thoroughly',
    },
    description:
      'Lists what each task is missing. Verifies that stubs fail as expected, solutions and variants pass, and known mistakes fail with the right diagnosis.',
    options: ['task', 'seeds', 'json'],
    load: () => import('../commands/dev-check/run.ts'),
  },
  {
    name: 'power',
    arguments: '[files...]',
    summary: 'measure how often buggy programs pass',
    examples: {
      'dev power --task 1.1 --seeds 200': "a task's known mistakes",
      'dev power --task 1.1 wrong.ts': 'your own buggy program',
    },
    description:
      'Grades each known mistake, or the given files, with many seeds. Reports how often each one passes, with an upper confidence bound on that rate.',
    options: ['task', 'seeds', 'json'],
    load: () => import('../commands/dev-power/run.ts'),
  },
  {
    name: 'new',
    arguments: '<number> <name>',
    summary: 'scaffold a task',
    examples: { 'dev new 1.6 unique-ids': 'create a small working task' },
    description: "Creates a task's folders in exercises/ and solutions/, with an example of each file.",
    options: [],
    load: () => import('../commands/dev-new/run.ts'),
  },
]
