import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { json, lang, task } from '../../options/shared-options.ts'

export const prerequisitesCommand = {
  name: 'prerequisites',
  aliases: ['prereqs'],
  arguments: '[task|part]',
  summary: 'list the background the tasks assume',
  examples: {
    prerequisites: 'background and task dependencies',
    'prerequisites 4.3': 'for one task',
  },
  description:
    'Lists the background topics for the course, with advice on whether and how to study each one. ' +
    'Also shows how the tasks build on each other.',
  options: { task, lang, json },
} as const satisfies CliCommand

export type PrerequisitesInvocation = InvocationOf<typeof prerequisitesCommand>
