import type { NodePort } from '../../simulator/node/port.ts'
import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import { StdioNode } from '../../simulator/node/stdio-node.ts'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { getHandlerLabel, startupLabel } from '../../simulator/trace/event.ts'
import { maxStdioLogLines } from '../../simulator/trace/plan.ts'
import type { GoContext, MessageReceiver, ProgramFactory } from '../realm/bridge.ts'
import { createNanosecondClock } from '../realm/nanosecond-clock.ts'
import { LineReader } from './line-reader.ts'
import { GoMachine } from './machine.ts'
import { GoTimers } from './timers.ts'

// Entry point of the script that runs Go nodes. It's evaluated once per realm, so that V8 optimizes it once for all nodes.

/** Large enough for a stack trace with many goroutines. */
const stderrTailBytes = 16_000

/** Runs a Go program as a node that communicates over stdin and stdout. */
export function runGo(
  program: ProgramFactory,
  port: NodePort,
  runtime: NodeRuntime,
  { wasm, processInfo, decodeUtf8, watchesLogs, watchLog }: GoContext,
): MessageReceiver {
  const maxLogLines = maxStdioLogLines / port.nodeIds.length
  let activity = startupLabel
  // Nodes log every message, so decode this only if the program exits.
  const stderrTail = new Uint8Array(2 * stderrTailBytes)
  let size = 0
  let logLineCount = 0
  const stdout = new LineReader(decodeUtf8, (line) => node.handleLine(line))
  const stderr = new LineReader(decodeUtf8, (line) =>
    logLineCount++ < maxLogLines ? port.log(line) : watchLog(line),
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
      if (fd === 1) return stdout.write(bytes)
      if (logLineCount < maxLogLines || watchesLogs()) stderr.write(bytes)
      const last = bytes.length > stderrTailBytes ? bytes.subarray(-stderrTailBytes) : bytes
      if (size + last.length > stderrTail.length) {
        stderrTail.copyWithin(0, size - stderrTailBytes, size)
        size = stderrTailBytes
      }
      stderrTail.set(last, size)
      size += last.length
    },
    timers,
    onExit(code) {
      const { detail, stack } = parseExit(code, decodeUtf8(stderrTail.subarray(0, size)))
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
