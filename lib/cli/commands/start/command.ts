import { languages } from '../../../common/language.ts'
import type { CliCommand, InvocationOf } from '../../options/definition.ts'

export const startCommand = {
  name: 'start',
  aliases: ['open', 'init'],
  arguments: '[task]',
  summary: 'open the course in the terminal',
  examples: {
    start: 'choose, write and grade tasks',
    'start 1.3': 'open one task',
    'start --lang go': 'write the tasks in Go',
    'start --inline': 'draw below the prompt',
  },
  description:
    'Opens the current workspace in the interactive UI. ' +
    'If there is no workspace, it creates ./gossip-workspace. In a clone of the workbench, that is a link to a folder beside the clone, unless the clone is mounted into a container. ' +
    'When not run in a terminal, it prints the task list instead. ' +
    'If you use a screen reader, set INK_SCREEN_READER=true.',
  options: {
    workspace: { flags: '--workspace <folder>', help: 'create or use the workspace in this folder' },
    lang: {
      flags: '--lang <language>',
      aliases: ['--language'],
      help: "the language of this task, and of those that you haven't started",
      choices: languages,
    },
    inline: { flags: '--inline', help: 'draw below the prompt and keep the output in the scrollback' },
  },
} as const satisfies CliCommand

export type StartInvocation = InvocationOf<typeof startCommand>
