import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { all, json, lang, seed, task } from '../../options/shared-options.ts'

export const mistakesCommand = {
  name: 'mistakes',
  arguments: '[task|mistake] [mistake]',
  summary: 'browse common mistakes',
  examples: {
    mistakes: 'the top five, with their causes',
    'mistakes --all': 'list all mistakes',
    'mistakes no-dedup': 'its cause and fix',
    'mistakes 2.1': 'the mistakes for one task',
    'mistakes no-dedup --run': 'see it fail',
  },
  description:
    'Shows the mistakes that matter most, or with --all, every one that the graders can diagnose. ' +
    'Specify a mistake, its number in the top five, or a task to see causes and fixes. ' +
    'Add --run to grade an example program that makes the mistake. ' +
    'If several tasks share the mistake, choose one with --task.',
  options: {
    task,
    all: { ...all, help: 'list every mistake' },
    run: { flags: '--run', help: 'grade an example program with this mistake' },
    lang,
    seed,
    json,
  },
} as const satisfies CliCommand

export type MistakesInvocation = InvocationOf<typeof mistakesCommand>
