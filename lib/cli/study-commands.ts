import type { CliCommand } from './command.ts'

/** What there is to read besides the tasks. */
export const studyCommands: CliCommand[] = [
  {
    name: 'interview',
    summary: 'answer what you may be asked about all this',
    examples: [
      { command: 'npx workbench interview', description: 'a question at random, with its answer' },
      { command: 'npx workbench interview --practice', description: 'think first, then see the answer' },
      { command: 'npx workbench interview --task 2.1', description: 'the questions of a task' },
    ],
    description:
      'Shows an interview question: a model answer, what a weak one misses, what may be asked next, and where all of it can be checked.',
    options: ['task', 'all', 'practice', 'json'],
    load: () => import('./commands/interview.ts'),
  },
  {
    name: 'mistakes',
    arguments: '[name]',
    summary: 'show the mistakes that the graders know',
    examples: [
      { command: 'npx workbench mistakes', description: 'the worst ones, and all, by name' },
      { command: 'npx workbench mistakes no-dedup', description: 'its cause and its fix' },
      { command: 'npx workbench mistakes --task 2.1', description: 'all of a task, as much of each' },
      { command: 'npx workbench mistakes no-dedup --run', description: 'see it fail' },
    ],
    description:
      'Lists the mistakes that programs of the track make; by name, or those of a task, each with its cause and its fix. With --run the program that makes one is graded as yours would be. A name may be known to several tasks; --task says which is meant.',
    options: ['task', 'run', 'seed', 'json'],
    load: () => import('./commands/mistakes.ts'),
  },
  {
    name: 'concepts',
    arguments: '[term...]',
    summary: 'look up a term',
    examples: [
      { command: 'npx workbench concepts anti-entropy', description: 'what it means, and where it is used' },
      { command: 'npx workbench concepts', description: 'all terms' },
      { command: 'npx workbench concepts --task 2.4', description: 'those of a task' },
    ],
    description: 'Says what a term means, which tasks use it, and where to read more.',
    options: ['task', 'all', 'json'],
    load: () => import('./commands/concepts.ts'),
  },
  {
    name: 'reading',
    summary: 'see what is worth reading, and why',
    examples: [
      { command: 'npx workbench reading', description: 'papers and documentation' },
      { command: 'npx workbench reading --task 2.4', description: 'what deepens a task' },
    ],
    description: 'Lists papers and documentation that the track leads to, each with what to look for in it.',
    options: ['task', 'json'],
    load: () => import('./commands/reading.ts'),
  },
  {
    name: 'prerequisites',
    summary: 'see what the tasks take for granted',
    examples: [
      { command: 'npx workbench prerequisites', description: 'what to know, and how the tasks build' },
      { command: 'npx workbench prerequisites --task 4.3', description: 'what one task needs' },
    ],
    description:
      'Says what the track assumes, who may skip it and what to read or to try if it is new; and which tasks each task builds on.',
    options: ['task', 'json'],
    load: () => import('./commands/prerequisites.ts'),
  },
]
