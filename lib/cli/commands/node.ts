import { Console } from 'node:console'
import { basename } from 'node:path'
import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { findPackageRoot } from '../../course/track/root.ts'
import { loadGrader } from '../../grading/grade/load-grader.ts'
import { StandaloneNode } from '../../runtime/process/standalone-node.ts'
import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import { resolveDefaultExport } from '../../runtime/sandbox/realm/default-export.ts'
import { describeError, getStack } from '../../runtime/sandbox/realm/errors.ts'
import { compileScript, nodeJsHeader } from '../../runtime/sandbox/script.ts'
import { type Bundle, formatLocation, parseStackLocations } from '../../runtime/sandbox/source-location.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Invocation } from '../command.ts'
import { resolveTask } from '../resolve-task.ts'
import { resolveSubmission } from '../submission.ts'

/** Until nobody has any more messages for it, or the program fails. */
export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const task = resolveTask(name, context)
  const { file } = resolveSubmission(task, options.file, context)
  const [{ contract }, bundle] = await Promise.all([loadGrader(findPackageRoot(), task), bundleOf(file)])
  // There may be many such processes, each with a bundler that waits.
  await (await import('esbuild')).stop()
  context.releaseSignalHandlers()
  // Standard output is for messages.
  globalThis.console = new Console(
    new Writable({
      write(chunk, _encoding, done) {
        context.notify(String(chunk).replace(/\n$/, ''))
        done()
      },
    }),
  )
  const code = await new Promise<number>((end) => {
    const fail = (error: unknown, during?: string, where?: Error) => {
      context.notify(problemText(error, `${getStack(error)}\n${getStack(where)}`, during, bundle))
      end(1)
    }
    process.on('uncaughtException', (error) => fail(error)).on('unhandledRejection', (error) => fail(error))
    let main: ReturnType<typeof resolveDefaultExport>
    try {
      main = resolveDefaultExport((compileScript(bundle.code).runInThisContext() as () => unknown)())
    } catch (error) {
      fail(error, 'starting')
      return
    }
    if (typeof main === 'string') throw new UserError('no-program', `${basename(file)} ${main}.`)
    const node = new StandaloneNode(main, contract, {
      write: context.printRaw,
      log: context.notify,
      now: Date.now,
      random: Math.random,
      after(ms, task) {
        const timer = setTimeout(task, ms)
        return () => clearTimeout(timer)
      },
      fail,
    })
    // Lines may come in one piece. As in the simulation, the promises of one message run before the next is handled.
    createInterface(process.stdin)
      .on('line', (line) => setImmediate(() => node.handleLine(line)))
      .on('close', () => setImmediate(() => end(0)))
  })
  // The program may have timers that go on for ever.
  process.stdout.write('', () => process.exit(code))
  return code
}

async function bundleOf(file: string): Promise<Bundle> {
  if (file.endsWith('.go')) throw new UserError('is-a-node', readsItself(file, 'build it with `go build`'))
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') throw new UserError('build-error', bundled.problem.message)
  if (bundled.bundle.code.startsWith(nodeJsHeader))
    throw new UserError('is-a-node', readsItself(file, `run it with \`node ${file}\``))
  return bundled.bundle
}

function problemText(error: unknown, stack: string, during: string | undefined, bundle: Bundle): string {
  const [place] = parseStackLocations(stack, bundle)
  const when = during === undefined ? '' : `, in ${during}`
  return `${place === undefined ? basename(bundle.file) : formatLocation(place)}: ${describeError(error)}${when}. The node has ended.`
}

const readsItself = (file: string, advice: string) =>
  `${basename(file)} reads standard input by itself, so it is a node of Maelstrom already: ${advice}.`
