import type { NodePort } from '../../simulator/node/port.ts'
import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import { StdioNode } from '../../simulator/node/stdio-node.ts'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { getHandlerLabel, startupLabel } from '../../simulator/trace/event.ts'
import type { MessageReceiver, ProcessInfo, ProgramFactory, WasmContext } from '../realm/bridge.ts'
import { Utf8Decoder } from '../realm/text-encoding.ts'
import { concatBytes, GoMachine } from './go-machine.ts'
import { GoTimers } from './go-timers.ts'
import { host } from './host.ts'
import { createNanosecondClock } from './nanosecond-clock.ts'
import { WritableShim } from './streams.ts'

/** Large enough for a stack trace with many goroutines. */
const stderrTailBytes = 16_000

/** Runs a Go program as a node that communicates over stdin and stdout. */
export function runGo(
  program: ProgramFactory,
  port: NodePort,
  runtime: NodeRuntime,
  { wasm, maxLogLines, processInfo }: { wasm: WasmContext; maxLogLines: number; processInfo: ProcessInfo },
): MessageReceiver {
  let activity = startupLabel
  // Nodes log every message, so decode this only if the program exits.
  const stderrTail = new Uint8Array(2 * stderrTailBytes)
  let size = 0
  let logLineCount = 0
  // A write can end in the middle of a character.
  let undecoded: Uint8Array = new Uint8Array()
  const stdout = new WritableShim(1, (line) => node.handleLine(line))
  const stderr = new WritableShim(2, (line) =>
    logLineCount++ < maxLogLines ? port.log(line) : host.watchLog(line),
  )
  const machine = wasm.acquireMachine(() => new GoMachine(program, wasm)) as GoMachine
  const timers = new GoTimers(runtime)
  let isReading = false
  const node = new StdioNode(port, {
    writeLine(line, type) {
      activity = getHandlerLabel(type)
      if (!isReading) timers.beginEvent()
      machine.writeStdin(`${line}\n`)
    },
    after: (ms, task) => runtime.setTimer(ms, task, false, 'init'),
    describeSilence: () => (machine.isAwaitingInput ? '' : ". It isn't reading stdin"),
  })
  // The offset makes an RNG that is seeded from the clock depend on the run's seed.
  const clock = createNanosecondClock(processInfo.pid, Date.now, 1000 * Math.floor(Math.random() * 500))
  // Each reading advances a clock, and nodes log every message. In a burst, our reads would add whole milliseconds.
  const clockOfReads = createNanosecondClock(processInfo.pid, Date.now)
  machine.start({
    ...processInfo,
    readClock: () => (isReading ? clockOfReads() : clock()),
    onWrite(fd, bytes) {
      if (fd === 1) {
        const output = concatBytes(undecoded, bytes)
        const end = output.findLastIndex((byte) => byte < 0x80) + 1
        undecoded = output.slice(end)
        stdout.write(decoder.decode(output.subarray(0, end)))
        return
      }
      if (logLineCount < maxLogLines || host.watchesLogs()) stderr.write(decoder.decode(bytes))
      const last = bytes.subarray(-stderrTailBytes)
      if (size + last.length > stderrTail.length) {
        stderrTail.copyWithin(0, size - stderrTailBytes, size)
        size = stderrTailBytes
      }
      stderrTail.set(last, size)
      size += last.length
    },
    timers,
    onExit(code) {
      const { detail, stack } = parseExit(code, decoder.decode(stderrTail.subarray(0, size)))
      port.fail({ message: `${port.id} ${detail}`, stack }, protocolViolation)
    },
    onError: (error) => port.fail(error, activity),
  })
  node.start()
  return {
    receive: (message, contractViolation) => node.receive(message, contractViolation),
    query(requests, onReply) {
      isReading = true
      node.query(requests, onReply)
      isReading = false
    },
    findDueTimer: () => timers.findDue(),
  }
}

const decoder = new Utf8Decoder()

/** Extracts the exit reason and stack trace from the Go runtime's output. */
function parseExit(code: number, stderrTail: string): { detail: string; stack: string } {
  const stackStart = stderrTail.search(/^goroutine \d+ .*:$/m)
  const [log, stack] =
    stackStart === -1 ? [stderrTail, ''] : [stderrTail.slice(0, stackStart), stderrTail.slice(stackStart)]
  const [, kind, reason] = /^(panic|fatal error): (.*)/m.exec(log) ?? []
  if (reason !== undefined)
    return { detail: `${kind === 'panic' ? 'panicked' : 'crashed'}: ${reason}`, stack }
  // `os.Exit` prints no stack trace, so any in the log is about something else.
  const last = stderrTail.trim().split('\n').at(-1) ?? ''
  const summary = `exited with code ${code}`
  return { detail: last === '' ? summary : `${summary} after logging: ${last}`, stack: '' }
}
