import { Console } from 'node:console'
import { basename } from 'node:path'
import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { loadGrader } from '../../grade/load-grader.ts'
import { ServedNode } from '../../process/served-node.ts'
import { UserError } from '../../protocol/user-error.ts'
import { bundleProgram } from '../../sandbox/bundle.ts'
import { type Bundle, placesIn, placeText } from '../../sandbox/place.ts'
import { describeError, stackOf } from '../../sandbox/realm/errors.ts'
import { mainOf } from '../../sandbox/realm/exported.ts'
import { beginsInNodeJs, scriptOf } from '../../sandbox/script.ts'
import { packageRoot } from '../../track/root.ts'
import type { Call } from '../command.ts'
import { requestedTask } from '../requested-task.ts'
import { submissionOf } from '../submission.ts'

/** Until nobody has any more messages for it, or the program fails. */
export async function run({ args: [name = ''], options, context }: Call): Promise<number> {
  const task = requestedTask(name, context)
  const { file } = submissionOf(task, options.file, context)
  const [{ contract }, bundle] = await Promise.all([loadGrader(packageRoot(), task), bundleOf(file)])
  // There may be many such processes, each with a bundler that waits.
  await (await import('esbuild')).stop()
  context.handOver()
  // Standard output is for messages.
  globalThis.console = new Console(
    new Writable({
      write(chunk, _encoding, done) {
        context.say(String(chunk).replace(/\n$/, ''))
        done()
      },
    }),
  )
  const code = await new Promise<number>((end) => {
    const fail = (error: unknown, during?: string, where?: Error) => {
      context.say(problemText(error, `${stackOf(error)}\n${stackOf(where)}`, during, bundle))
      end(1)
    }
    process.on('uncaughtException', (error) => fail(error)).on('unhandledRejection', (error) => fail(error))
    let main: ReturnType<typeof mainOf>
    try {
      main = mainOf((scriptOf(bundle.code).runInThisContext() as () => unknown)())
    } catch (error) {
      fail(error, 'starting')
      return
    }
    if (typeof main === 'string') throw new UserError('no-program', `${basename(file)} ${main}.`)
    const node = new ServedNode(main, contract, {
      write: context.printRaw,
      log: context.say,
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
      .on('line', (line) => setImmediate(() => node.take(line)))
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
  if (bundled.bundle.code.startsWith(beginsInNodeJs))
    throw new UserError('is-a-node', readsItself(file, `run it with \`node ${file}\``))
  return bundled.bundle
}

function problemText(error: unknown, stack: string, during: string | undefined, bundle: Bundle): string {
  const [place] = placesIn(stack, bundle)
  const when = during === undefined ? '' : `, in ${during}`
  return `${place === undefined ? basename(bundle.file) : placeText(place)}: ${describeError(error)}${when}. The node has ended.`
}

const readsItself = (file: string, advice: string) =>
  `${basename(file)} reads standard input by itself, so it is a node of Maelstrom already: ${advice}.`
