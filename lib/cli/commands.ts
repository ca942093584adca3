import { compareCommand } from './commands/compare/command.ts'
import { completionCommand } from './commands/completion/command.ts'
import { conceptsCommand } from './commands/concepts/command.ts'
import { devCheckCommand } from './commands/dev-check/command.ts'
import { devNewCommand } from './commands/dev-new/command.ts'
import { devPowerCommand } from './commands/dev-power/command.ts'
import { doctorCommand } from './commands/doctor/command.ts'
import { fanoutCommand } from './commands/fanout/command.ts'
import { fuzzCommand } from './commands/fuzz/command.ts'
import { gradeCommand, watchCommand } from './commands/grade/command.ts'
import { hintCommand } from './commands/hint/command.ts'
import { interviewCommand } from './commands/interview/command.ts'
import { listCommand } from './commands/list/command.ts'
import { lwwDemoCommand } from './commands/lww-demo/command.ts'
import { mistakesCommand } from './commands/mistakes/command.ts'
import { playCommand } from './commands/play/command.ts'
import { prerequisitesCommand } from './commands/prerequisites/command.ts'
import { readingCommand } from './commands/reading/command.ts'
import { replayCommand } from './commands/replay/command.ts'
import { resetCommand } from './commands/reset/command.ts'
import { showCommand } from './commands/show/command.ts'
import { solutionCommand } from './commands/solution/command.ts'
import { startCommand } from './commands/start/command.ts'
import { statusCommand } from './commands/status/command.ts'
import { tableCommand } from './commands/table/command.ts'
import { extras } from './extras.ts'
import { type RunnableCommand, withHandler } from './options/definition.ts'

// Every start loads each command.ts, so those import only constants. A run.ts loads only when its command runs.

const grade = extras.grade ?? withHandler(gradeCommand, () => import('./commands/grade/run.ts'))

/** `watch` is another spelling of `grade --watch`. */
const watch: RunnableCommand = {
  ...watchCommand,
  async load() {
    const { run } = await grade.load()
    return { run: (invocation) => run({ ...invocation, options: { ...invocation.options, watch: true } }) }
  },
}

/** The public commands, in the order that `--help` lists them. */
export const commands = [
  extras.start ?? withHandler(startCommand, () => import('./commands/start/run.ts')),
  withHandler(listCommand, () => import('./commands/list/run.ts')),
  withHandler(showCommand, () => import('./commands/show/run.ts')),
  grade,
  watch,
  withHandler(hintCommand, () => import('./commands/hint/run.ts')),
  withHandler(tableCommand, () => import('./commands/table/run.ts')),
  withHandler(statusCommand, () => import('./commands/status/run.ts')),
  withHandler(solutionCommand, () => import('./commands/solution/run.ts')),
  withHandler(resetCommand, () => import('./commands/reset/run.ts')),
  withHandler(replayCommand, () => import('./commands/replay/run.ts')),
  withHandler(fuzzCommand, () => import('./commands/fuzz/run.ts')),
  withHandler(playCommand, () => import('./commands/play/run.ts')),
  withHandler(fanoutCommand, () => import('./commands/fanout/run.ts')),
  withHandler(compareCommand, () => import('./commands/compare/run.ts')),
  withHandler(lwwDemoCommand, () => import('./commands/lww-demo/run.ts')),
  withHandler(conceptsCommand, () => import('./commands/concepts/run.ts')),
  withHandler(interviewCommand, () => import('./commands/interview/run.ts')),
  withHandler(mistakesCommand, () => import('./commands/mistakes/run.ts')),
  withHandler(readingCommand, () => import('./commands/reading/run.ts')),
  withHandler(prerequisitesCommand, () => import('./commands/prerequisites/run.ts')),
  ...(extras.commands ?? []),
  extras.doctor ?? withHandler(doctorCommand, () => import('./commands/doctor/run.ts')),
  withHandler(completionCommand, () => import('./commands/completion/run.ts')),
]

export const devCommands = [
  withHandler(devCheckCommand, () => import('./commands/dev-check/run.ts')),
  withHandler(devPowerCommand, () => import('./commands/dev-power/run.ts')),
  withHandler(devNewCommand, () => import('./commands/dev-new/run.ts')),
]
