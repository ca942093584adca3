import { createHash } from 'node:crypto'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { gradeInRealTime } from '../grade/grade-in-real-time.ts'
import { loadGrader } from '../grade/load-grader.ts'
import type { Command } from '../process/child.ts'
import { UserError } from '../protocol/user-error.ts'
import { packageRoot } from '../track/root.ts'
import type { Call } from './command.ts'
import { defaultSeed, isPassed } from './grading.ts'
import { showProgress } from './grading-progress.ts'
import { commandOf, openProcesses } from './own-processes.ts'
import { printReport } from './print-report.ts'
import { requestedTask } from './requested-task.ts'
import { resultsFor } from './results-for-programs.ts'

/** Grades a program that runs by itself. Nothing of that is recorded: the workspace is for programs that live in it. */
export async function gradeCommand(call: Call, words: string[]): Promise<number> {
  const { args, options, context } = call
  // What stands behind "--" is the program's, whatever it begins with.
  const [name, ...more] = args
  if (name === undefined) throw new UserError('no-task', noTask)
  const task = requestedTask(name, context)
  const command = commandOf([...words, ...more], context)
  const { seed = defaultSeed } = options
  const results = resultsFor(call)
  const processes = openProcesses(command, context)
  const job = {
    ...{ task, grader: await loadGrader(packageRoot(), task), seed, now: context.now, date: Date.now },
    ...programOf(command),
    onEvent: showProgress(context, { silent: results !== undefined }),
  }
  const graded = await gradeInRealTime(job, (plans) => processes.run(plans, { isGraded: true }))
  context.signal.throwIfAborted()
  const { report, exhibit } = graded
  await results?.take(graded)
  if (results === undefined) await printReport(report, exhibit, undefined, context)
  else await results.print()
  return isPassed(report) ? 0 : 1
}

/** The file that the person wrote, as well as can be told: of `python3 node.py` it is the second. */
function programOf({ program, args, cwd }: Command) {
  const file =
    args.map((word) => resolve(cwd, word)).find((named) => existsSync(named) && statSync(named).isFile()) ??
    program
  const code = createHash('sha256').update(readFileSync(file)).update(JSON.stringify(args)).digest('hex')
  return { file, bundled: { kind: 'built' as const, bundle: { file, code, sourceMap: emptyMap } } }
}

const emptyMap = {
  version: 3,
  sources: [],
  names: [],
  mappings: '',
  file: '',
  sourceRoot: '',
  sourcesContent: [],
}

const noTask = 'Say first which task the program is for: npx workbench grade 1.1 --bin ./node'
