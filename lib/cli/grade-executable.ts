import { createHash } from 'node:crypto'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { findPackageRoot } from '../course/track/root.ts'
import { gradeInRealTime } from '../grading/grade/grade-in-real-time.ts'
import { loadGrader } from '../grading/grade/load-grader.ts'
import type { SpawnCommand } from '../runtime/process/subprocess.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { Invocation } from './command.ts'
import { defaultSeed, isPassed } from './grading.ts'
import { showProgress } from './grading-progress.ts'
import { openProcesses, resolveCommand } from './open-processes.ts'
import { printReport } from './print-report.ts'
import { createReporter } from './reporter.ts'
import { resolveTask } from './resolve-task.ts'

/** Grades a program that runs by itself. Nothing of that is recorded: the workspace is for programs that live in it. */
export async function gradeExecutable(call: Invocation, words: string[]): Promise<number> {
  const { args, options, context } = call
  // What stands behind "--" is the program's, whatever it begins with.
  const [name, ...more] = args
  if (name === undefined) throw new UserError('no-task', noTask)
  const task = resolveTask(name, context)
  const command = resolveCommand([...words, ...more], context)
  const { seed = defaultSeed } = options
  const results = createReporter(call)
  const processes = openProcesses(command, context)
  const job = {
    ...{ task, grader: await loadGrader(findPackageRoot(), task), seed, now: context.now, date: Date.now },
    ...programOf(command),
    onEvent: showProgress(context, { silent: results !== undefined }),
  }
  const graded = await gradeInRealTime(job, (plans) => processes.run(plans, { isGraded: true }))
  context.signal.throwIfAborted()
  const { report, featuredRun } = graded
  await results?.add(graded)
  if (results === undefined) await printReport(report, featuredRun, undefined, context)
  else await results.print()
  return isPassed(report) ? 0 : 1
}

/** The file that the person wrote, as well as can be told: of `python3 node.py` it is the second. */
function programOf({ program, args, cwd }: SpawnCommand) {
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
