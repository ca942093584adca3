import type { CliCommand } from '../commands/definition.ts'

export const studyCommands: CliCommand[] = [
  {
    name: 'concepts',
    arguments: '[term...]',
    summary: 'look up a term',
    examples: {
      'concepts anti-entropy': 'a definition',
      concepts: 'list all terms',
      'concepts --task 2.4': 'the terms for one task',
    },
    description: "Shows a term's definition, related tasks and further reading.",
    options: ['task', 'all', 'json'],
    load: () => import('../commands/concepts/run.ts'),
  },
  {
    name: 'interview',
    summary: 'practice interview questions',
    examples: {
      interview: 'a random question and its answer',
      'interview --practice': 'answer first, then compare',
      'interview --task 2.1': 'the questions for one task',
    },
    description:
      'Shows an interview question with a model answer, common omissions, a follow-up question and sources.',
    options: ['task', 'all', 'practice', 'json'],
    load: () => import('../commands/interview/run.ts'),
  },
  {
    name: 'mistakes',
    arguments: '[name]',
    summary: 'browse common mistakes',
    examples: {
      mistakes: 'list all mistakes',
      'mistakes no-dedup': 'its cause and fix',
      'mistakes --task 2.1': 'the mistakes for one task',
      'mistakes no-dedup --run': 'see it fail',
    },
    description:
      'Lists the mistakes that the graders can diagnose. Specify a mistake or a task to see causes and fixes. Add --run to grade an example program that makes the mistake. If several tasks share the mistake, choose one with --task.',
    options: ['task', 'run', 'seed', 'json'],
    load: () => import('../commands/mistakes/run.ts'),
  },
  {
    name: 'reading',
    summary: 'list recommended reading',
    examples: {
      reading: 'papers and documentation',
      'reading --task 2.4': 'the reading for one task',
    },
    description: 'Lists recommended papers and documentation, with reading notes for each.',
    options: ['task', 'json'],
    load: () => import('../commands/reading/run.ts'),
  },
  {
    name: 'prerequisites',
    summary: 'list the background the tasks assume',
    examples: {
      prerequisites: 'background and task dependencies',
      'prerequisites --task 4.3': 'for one task',
    },
    description:
      'Lists the background topics for the course, with advice on whether and how to study each one. Also shows how the tasks build on each other.',
    options: ['task', 'json'],
    load: () => import('../commands/prerequisites/run.ts'),
  },
]
