import { LineNode } from '../../node/line-node.ts'
import type { Port } from '../../node/port.ts'
import type { Runtime } from '../../node/runtime.ts'
import { outsideProtocol } from '../../protocol/read-line.ts'
import type { Program, Speaker, Wasm } from '../realm/bridge.ts'
import { Utf8Decoder } from '../realm/text-encoding.ts'
import { GoMachine } from './go-machine.ts'
import { blockedGoroutine } from './go-stacks.ts'
import { Output } from './streams.ts'

/** How much of what it said last is kept, for a stack trace of many goroutines. */
const longestWords = 16_000

/** Runs a program written in Go as a node that gets lines. Of what it logs only the first lines are kept. */
export function runGo(
  program: Program,
  port: Port,
  runtime: Runtime,
  { wasm, mostLogLines }: { wasm: Wasm; mostLogLines: number },
): Speaker {
  let during = 'starting'
  // Kept as bytes: nodes log every message, and this is read only if one ends.
  const words = new Uint8Array(2 * longestWords)
  let size = 0
  let logged = 0
  const output = new Output(1, (line) => node.take(line))
  const errors = new Output(2, (line) => logged++ < mostLogLines && port.log(line))
  const machine = wasm.machine(() => new GoMachine(program, wasm)) as GoMachine
  const node = new LineNode(port, {
    put(line, type) {
      during = `the handler of "${type}"`
      machine.put(`${line}\n`)
    },
    after: (ms, task) => runtime.setTimer(ms, task, false, 'init'),
    soFar: () => (machine.reads ? '' : notRead),
    stalled() {
      const blocked = blockedGoroutine(machine.stacks())
      if (blocked !== undefined) port.log(blocked)
    },
  })
  machine.begin({
    wrote(file, bytes) {
      if (file === 1) {
        output.write(decoder.decode(bytes))
        return
      }
      if (logged < mostLogLines) errors.write(decoder.decode(bytes))
      const last = bytes.subarray(-longestWords)
      if (size + last.length > words.length) {
        words.copyWithin(0, size - longestWords, size)
        size = longestWords
      }
      words.set(last, size)
      size += last.length
    },
    setTimer: (ms, task) => runtime.setTimer(ms, task, false, 'a timer'),
    exited(code) {
      const { problem, stack } = endOf(code, decoder.decode(words.subarray(0, size)))
      port.fail({ message: `${port.id} ${problem}`, stack }, outsideProtocol)
    },
    failed: (error) => port.fail(error, during),
  })
  node.start()
  return node
}

const decoder = new Utf8Decoder()

/** How a program ended, from what it said last: the runtime tells of a panic there, and of where it was. */
function endOf(code: number, words: string): { problem: string; stack: string } {
  const from = words.search(/^goroutine \d+ .*:$/m)
  const [said, stack] = from === -1 ? [words, ''] : [words.slice(0, from), words.slice(from)]
  const [, kind, what] = /^(panic|fatal error): (.*)/m.exec(said) ?? []
  if (what !== undefined) return { problem: `${kind === 'panic' ? 'panicked' : 'ended'}: ${what}`, stack }
  const last = said.trim().split('\n').at(-1) ?? ''
  const how = stack === '' ? `ended with exit code ${code}` : `called os.Exit(${code})`
  return { problem: last === '' ? how : `${how}, after it said: ${last}`, stack }
}

const notRead = '. It reads no standard input'
