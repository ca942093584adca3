import { Console } from 'node:console'
import { createRequire } from 'node:module'
import { basename } from 'node:path'
import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { isGoFile } from '../../../../common/language.ts'
import { quoteForShell } from '../../../../common/quote-for-shell.ts'
import { UserError } from '../../../../common/user-error.ts'
import { resolveTask } from '../../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../../course/track/root.ts'
import { readEditTime } from '../../../../course/workspace/current-program.ts'
import { resolveSubmission, type TaskSubmission } from '../../../../course/workspace/submission.ts'
import { taskFilePath } from '../../../../course/workspace/workspace.ts'
import { loadGrader } from '../../../../rules/grader/load-grader.ts'
import { bundleProgram } from '../../../../runtime/kinds/bundle.ts'
import type { ScriptBundle } from '../../../../runtime/program/bundle.ts'
import { compileScript } from '../../../../runtime/program/script.ts'
import { locateScriptFrames } from '../../../../runtime/program/script-frames.ts'
import { formatLocation } from '../../../../runtime/program/source-location.ts'
import type { ProgramFactory } from '../../../../runtime/realm/bridge.ts'
import { resolveDefaultExport } from '../../../../runtime/realm/default-export.ts'
import { describeError, getStack } from '../../../../runtime/realm/errors.ts'
import { escapeLineSeparators } from '../../../../simulator/protocol/parse-line.ts'
import { createStandaloneNode } from '../../processes/standalone-node.ts'
import type { NodeInvocation } from './command.ts'

/** Runs until stdin closes or the program throws. */
export async function run({ args: [name = ''], options, context }: NodeInvocation): Promise<number> {
  const task = resolveTask(name, context)
  const submission = resolveSubmission(task, options.file, context)
  const file = options.file === undefined ? preferScript(submission) : submission.file
  const [{ contract }, bundle] = await Promise.all([loadGrader(findPackageRoot(), task), buildProgram(file)])
  // Otherwise every node in a cluster would keep an idle esbuild process alive.
  await (await import('esbuild')).stop()
  context.releaseSignalHandlers()
  // stdout is reserved for protocol messages.
  globalThis.console = new Console(
    new Writable({
      write(chunk, _encoding, done) {
        context.notify(String(chunk).replace(/\n$/, ''))
        done()
      },
    }),
  )
  const exitCode = await new Promise<number>((resolve) => {
    const fail = (error: unknown, activity?: string, callSite?: Error) => {
      context.notify(formatCrash(error, `${getStack(error)}\n${getStack(callSite)}`, activity, bundle))
      resolve(1)
    }
    process.on('uncaughtException', (error) => fail(error)).on('unhandledRejection', (error) => fail(error))
    let main: ReturnType<typeof resolveDefaultExport>
    try {
      main = resolveDefaultExport(
        (compileScript(bundle).runInThisContext() as ProgramFactory)(createRequire(import.meta.url)),
      )
    } catch (error) {
      fail(error, 'starting')
      return
    }
    if (typeof main === 'string') throw new UserError('no-program', `${basename(file)} ${main}.`)
    const handleLine = createStandaloneNode(main, contract, {
      write: context.printRaw,
      log: context.notify,
      now: Date.now,
      random: Math.random,
      fail,
    })
    // One chunk can hold several lines. Drain microtasks between messages, as the simulator does.
    createInterface(process.stdin.setEncoding('utf8').map(escapeLineSeparators))
      .on('line', (line) => setImmediate(() => handleLine(line)))
      .on('close', () => setImmediate(() => resolve(0)))
  })
  // The program's timers could keep the process alive forever.
  process.stdout.write('', () => process.exit(exitCode))
  return exitCode
}

/** A Go program doesn't need this command, so the task's TypeScript file is meant, unless it's still the stub. */
function preferScript({ task, file, workspace }: TaskSubmission): string {
  if (workspace === undefined) return file
  const script = taskFilePath(workspace, task, 'ts')
  return readEditTime(script, task) === undefined ? file : script
}

async function buildProgram(file: string): Promise<ScriptBundle> {
  if (isGoFile(file)) throw alreadyStandaloneError(file, 'Build it with `go build`.')
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') throw new UserError('build-error', bundled.error.message)
  if (bundled.bundle.kind !== 'node-api')
    throw alreadyStandaloneError(file, `Run it with \`node ${quoteForShell(file)}\`.`)
  return bundled.bundle
}

function formatCrash(
  error: unknown,
  stack: string,
  activity: string | undefined,
  bundle: ScriptBundle,
): string {
  const [location] = locateScriptFrames(stack, bundle)
  const suffix = activity === undefined ? '' : `, in ${activity}`
  const where = location === undefined ? basename(bundle.file) : formatLocation(location)
  return `${where}: ${describeError(error)}${suffix}. The node exited.`
}

const alreadyStandaloneError = (file: string, advice: string) =>
  new UserError('is-a-node', `${basename(file)} reads stdin, so it's already a Maelstrom node. ${advice}`)
