import type { NodePort } from '../../simulator/node/port.ts'
import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import { StdioNode } from '../../simulator/node/stdio-node.ts'
import { goPanic, protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { getHandlerLabel, startupLabel, unsupportedFeatureLabel } from '../../simulator/trace/event.ts'
import type { GoContext, MessageReceiver, ProgramFactory } from '../realm/bridge.ts'
import { describeError, getStack, stackOverflowMessage } from '../realm/errors.ts'
import { createNanosecondClock } from '../realm/nanosecond-clock.ts'
import { describeGoExit } from './exit.ts'
import { LineReader } from './line-reader.ts'
import { GoLogs } from './logs.ts'
import { GoMachine } from './machine.ts'
import type { GoProbe } from './probe.ts'
import { GoTimers } from './timers.ts'

// Entry point of the script that runs Go nodes. It's evaluated once per realm, so that V8 optimizes it once for all nodes.

export { createGoProbe } from './probe.ts'

/** Runs a Go program as a node that communicates over stdin and stdout. */
export function runGo(
  program: ProgramFactory,
  port: NodePort,
  runtime: NodeRuntime,
  context: GoContext,
  probe: GoProbe | undefined,
): MessageReceiver {
  const { wasm, processInfo, decodeUtf8 } = context
  let lastInput = ''
  let activity = startupLabel
  const stdout = new LineReader(decodeUtf8, (line) => node.handleLine(line))
  const logs = new GoLogs(port.id, context)
  const machine = wasm.acquireMachine(() => new GoMachine(program, wasm)) as GoMachine
  const timers = new GoTimers(runtime)
  let isReading = false
  const node = new StdioNode(port, {
    writeLine(line, type) {
      activity = getHandlerLabel(type)
      lastInput = line
      logs.expectInput()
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
    onWrite: (fd, bytes) => (fd === 1 ? stdout.write(bytes) : logs.write(fd, bytes)),
    decodeUtf8,
    timers,
    probe,
    onExit(code) {
      const { detail, stack } = describeGoExit({
        code,
        tail: logs.finish(),
        lastInput,
        library: logs.library,
      })
      port.fail({ message: `${port.id} ${detail}`, stack }, stack === '' ? protocolViolation : goPanic)
    },
    onError(error) {
      // V8's stack is far smaller than a goroutine's. Only ../build/go-stack-patches.ts lets a program outgrow it.
      if (describeError(error) === `RangeError: ${stackOverflowMessage}`)
        port.fail({ message: 'recursion this deep', stack: getStack(error) }, unsupportedFeatureLabel)
      else port.fail(error, activity)
    },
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
