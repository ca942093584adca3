import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { all, json } from '../../options/shared-options.ts'

export const hintCommand = {
  name: 'hint',
  arguments: '[task]',
  defaultTask: 'unfinished',
  summary: 'show the next hint',
  examples: {
    hint: 'for the current task',
    'hint 1.1': 'the next unseen hint',
    'hint 1.1 --level 2': 'a specific hint',
  },
  description:
    "Shows a hint you haven't seen. If your last attempt failed, hints about the failed checks come first. " +
    'You get a nudge, then the approach, and any code last.',
  options: {
    topic: {
      flags: '--topic <name>',
      help: 'show the next hint on the topic with this in its name',
      conflicts: ['level', 'all'],
    },
    level: {
      flags: '--level <n>',
      help: "show the task's nth hint",
      integer: { min: 1, max: 99 },
    },
    all: { ...all, help: 'show every hint, including those with code', conflicts: ['level'] },
    json,
  },
} as const satisfies CliCommand

export type HintInvocation = InvocationOf<typeof hintCommand>
