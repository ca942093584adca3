import type { CommandGroup } from './command.ts'

/** For those who write tasks. */
export const commandGroups: CommandGroup[] = [
  {
    name: 'dev',
    summary: 'Tools for those who write tasks.',
    examples: [{ command: 'npx workbench dev check', description: 'prove that the graders can be trusted' }],
    hidden: true,
    commands: [
      {
        name: 'check',
        summary: 'prove that the graders can be trusted',
        examples: [
          { command: 'npx workbench dev check', description: 'every task, a few seeds' },
          { command: 'npx workbench dev check --task 1.1 --seeds 200', description: 'one task, thoroughly' },
        ],
        description:
          'Says what a task still lacks, and proves that every stub fails as it is meant to, every solution and variant passes, and every known mistake fails and is named.',
        options: ['task', 'seeds', 'json'],
        load: () => import('./commands/dev-check.ts'),
      },
      {
        name: 'power',
        arguments: '[files...]',
        summary: 'count how many seeds let wrong programs pass',
        examples: [
          {
            command: 'npx workbench dev power --task 1.1 --seeds 200',
            description: 'every known mistake of a task',
          },
          { command: 'npx workbench dev power --task 1.1 wrong.ts', description: 'a program of your own' },
        ],
        description:
          'Grades each known mistake, or the programs given, with many seeds, and says how often it passes, and how often at most if all seeds were tried.',
        options: ['task', 'seeds', 'json'],
        load: () => import('./commands/dev-power.ts'),
      },
      {
        name: 'new',
        arguments: '<number> <name>',
        summary: 'make a new task to begin with',
        examples: [
          { command: 'npx workbench dev new 1.6 unique-ids', description: 'a small task that works' },
        ],
        description:
          'Makes the folders of a new task below exercises/ and solutions/, with a small example of all that belongs into them.',
        options: [],
        load: () => import('./commands/dev-new.ts'),
      },
    ],
  },
]
