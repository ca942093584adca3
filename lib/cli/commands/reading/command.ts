import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { json, task } from '../../options/shared-options.ts'

export const readingCommand = {
  name: 'reading',
  arguments: '[task|part]',
  summary: 'list recommended reading',
  examples: {
    reading: 'papers and documentation',
    'reading 2.4': 'the reading for one task',
  },
  description: 'Lists recommended papers and documentation, with reading notes for each.',
  options: { task, json },
} as const satisfies CliCommand

export type ReadingInvocation = InvocationOf<typeof readingCommand>
