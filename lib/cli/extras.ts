// The only file of the core that imports from lib/extras. With `extras = {}`, the CLI works without that folder.

import { autogradeCommand } from '../extras/classroom/commands/autograde/command.ts'
import { classCommand } from '../extras/classroom/commands/class/command.ts'
import { maelstromGradeCommand } from '../extras/maelstrom/commands/grade/command.ts'
import { nodeCommand } from '../extras/maelstrom/commands/node/command.ts'
import { testCommand } from '../extras/maelstrom/commands/test/command.ts'
import { reportCommand } from '../extras/web/commands/report/command.ts'
import { doctorCommand } from './commands/doctor/command.ts'
import { startCommand } from './commands/start/command.ts'
import { type RunnableCommand, withHandler } from './options/definition.ts'

type Extras = {
  /** Each of these three wraps the core's command of that name, and takes its place. */
  start?: RunnableCommand
  grade?: RunnableCommand
  doctor?: RunnableCommand
  /** The commands that the extras add. */
  commands?: RunnableCommand[]
}

export const extras: Extras = {
  start: withHandler(startCommand, () => import('../extras/maelstrom/commands/start/run.ts')),
  grade: withHandler(maelstromGradeCommand, () => import('../extras/maelstrom/commands/grade/run.ts')),
  doctor: withHandler(doctorCommand, () => import('../extras/classroom/commands/doctor/run.ts')),
  commands: [
    withHandler(reportCommand, () => import('../extras/web/commands/report/run.ts')),
    withHandler(classCommand, () => import('../extras/classroom/commands/class/run.ts')),
    withHandler(autogradeCommand, () => import('../extras/classroom/commands/autograde/run.ts')),
    withHandler(testCommand, () => import('../extras/maelstrom/commands/test/run.ts')),
    withHandler(nodeCommand, () => import('../extras/maelstrom/commands/node/run.ts')),
  ],
}
