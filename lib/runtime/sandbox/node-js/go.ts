import type { NodePort } from '../../../simulator/node/port.ts'
import type { NodeRuntime } from '../../../simulator/node/runtime.ts'
import { StdioNode } from '../../../simulator/node/stdio-node.ts'
import { protocolViolation } from '../../../simulator/protocol/parse-line.ts'
import { getHandlerLabel, startupLabel, timerLabel } from '../../../simulator/trace/event.ts'
import type { MessageReceiver, ProgramFactory, WasmContext } from '../realm/bridge.ts'
import { Utf8Decoder } from '../realm/text-encoding.ts'
import { GoMachine } from './go-machine.ts'
import { findBlockedGoroutine } from './go-stacks.ts'
import { WritableShim } from './streams.ts'

/** How much of what it said last is kept, for a stack trace of many goroutines. */
const longestWords = 16_000

/** Runs a program written in Go as a node that gets lines. Of what it logs only the first lines are kept. */
export function runGo(
  program: ProgramFactory,
  port: NodePort,
  runtime: NodeRuntime,
  { wasm, maxLogLines }: { wasm: WasmContext; maxLogLines: number },
): MessageReceiver {
  let during = startupLabel
  // Kept as bytes: nodes log every message, and this is read only if one ends.
  const words = new Uint8Array(2 * longestWords)
  let size = 0
  let logged = 0
  const output = new WritableShim(1, (line) => node.handleLine(line))
  const errors = new WritableShim(2, (line) => logged++ < maxLogLines && port.log(line))
  const machine = wasm.acquireMachine(() => new GoMachine(program, wasm)) as GoMachine
  const node = new StdioNode(port, {
    writeLine(line, type) {
      during = getHandlerLabel(type)
      machine.writeStdin(`${line}\n`)
    },
    after: (ms, task) => runtime.setTimer(ms, task, false, 'init'),
    describeSilence: () => (machine.isAwaitingInput ? '' : notRead),
    onStall() {
      const blocked = findBlockedGoroutine(machine.dumpStacks())
      if (blocked !== undefined) port.log(blocked)
    },
  })
  machine.start({
    onWrite(file, bytes) {
      if (file === 1) {
        output.write(decoder.decode(bytes))
        return
      }
      if (logged < maxLogLines) errors.write(decoder.decode(bytes))
      const last = bytes.subarray(-longestWords)
      if (size + last.length > words.length) {
        words.copyWithin(0, size - longestWords, size)
        size = longestWords
      }
      words.set(last, size)
      size += last.length
    },
    setTimer: (ms, task) => runtime.setTimer(ms, task, false, timerLabel),
    onExit(code) {
      const { problem, stack } = endOf(code, decoder.decode(words.subarray(0, size)))
      port.fail({ message: `${port.id} ${problem}`, stack }, protocolViolation)
    },
    onError: (error) => port.fail(error, during),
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
