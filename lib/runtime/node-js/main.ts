import type { NodePort } from '../../simulator/node/port.ts'
import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import { StdioNode } from '../../simulator/node/stdio-node.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { escapeLineSeparators, protocolViolation, truncateLine } from '../../simulator/protocol/parse-line.ts'
import { getHandlerLabel, startupLabel } from '../../simulator/trace/event.ts'
import { maxStdioLogLines } from '../../simulator/trace/plan.ts'
import type { LoadedProgram, MessageReceiver, ProcessInfo, ProgramFactory } from '../realm/bridge.ts'
import { resolveDefaultExport } from '../realm/default-export.ts'
import { host } from './host.ts'
import { startProcess } from './process.ts'

export { loadModule } from './modules.ts'

// Entry point of the Node.js shim. It's bundled into one script and evaluated for each node incarnation.

let programProcess: NodeJS.EventEmitter | undefined

/** Set while `findRecovery` tries the program's listeners, whose output and exit must not reach the run. */
let trial: { hasExited: boolean } | undefined

/** The event that an uncaught error would go to, if the program listens for it. */
export function findErrorListener(isRejection: boolean): string | undefined {
  const events = isRejection ? ['unhandledRejection', 'uncaughtException'] : ['uncaughtException']
  return events.find((event) => programProcess?.listenerCount(event))
}

/** The event whose listeners would let the program survive `error`. Most only log it, and then exit or throw. */
export function findRecovery(error: unknown, isRejection: boolean): string | undefined {
  const event = findErrorListener(isRejection)
  if (event === undefined || trial !== undefined) return undefined
  const outcome = { hasExited: false }
  trial = outcome
  try {
    programProcess?.emit(event, error)
    return outcome.hasExited ? undefined : event
  } catch (thrown) {
    trial = undefined
    return event === 'unhandledRejection' && !outcome.hasExited ? findRecovery(thrown, false) : undefined
  } finally {
    trial = undefined
  }
}

/** Runs the program over stdin and stdout, unless it exports a function and doesn't read stdin. */
export function run(
  program: ProgramFactory,
  port: NodePort,
  runtime: NodeRuntime,
  processInfo: ProcessInfo,
): LoadedProgram {
  const maxLogLines = Math.ceil(maxStdioLogLines / port.nodeIds.length)
  let exported: unknown
  let logLineCount = 0
  let activity = startupLabel
  const runGuarded = (task: () => void) => {
    try {
      task()
    } catch (error) {
      port.fail(error, activity)
    }
  }
  const nodeJs = startProcess({
    id: port.id,
    processInfo,
    onStdoutLine: (line) => void (trial ?? node.handleLine(line)),
    log: (text) => void (trial ?? port.log(text)),
    onFileLine: (line) => void (trial ?? host.offerLog(line)),
    shouldLog() {
      if (logLineCount++ < maxLogLines) return true
      if (trial === undefined) host.dropLog(maxLogLines)
      return false
    },
    defer: (task) => queueMicrotask(() => runGuarded(task)),
    exit(call) {
      const error = new Error(`called ${call}, but a node must keep running`)
      if (trial) trial.hasExited = true
      else port.fail({ message: `${port.id} ${error.message}`, stack: error.stack }, protocolViolation)
      throw error
    },
  })
  const { input, output, globals } = nodeJs
  programProcess = nodeJs.process
  const writeLine = (line: string, type: string) => {
    activity = getHandlerLabel(type)
    if (input.isClosed)
      port.fail({ message: `${port.id} closed stdin while messages were still arriving` }, protocolViolation)
    else runGuarded(() => input.push(`${escapeLineSeparators(line)}\n`))
  }
  const describeSilence = () => {
    if (!input.hasReader) return ". It isn't reading stdin"
    return output.partialLine === ''
      ? ''
      : `. It wrote ${truncateLine(output.partialLine)} without a trailing newline`
  }
  const after = (ms: number, task: () => void) => runtime.setTimer(ms, task, false, 'init')
  let unansweredReads = 0
  const send: NodePort['send'] = (dest, body, msgId, inReplyTo) => {
    if (isClient(dest)) unansweredReads = 0
    port.send(dest, body, msgId, inReplyTo)
  }
  const { id, nodeIds, fail } = port
  const node = new StdioNode({ id, nodeIds, send, fail }, { writeLine, after, describeSilence })
  const receiver: MessageReceiver = {
    receive(message, contractViolation) {
      unansweredReads = isClient(message.src) && message.body.type.endsWith('read') ? 1 : 0
      node.receive(message, contractViolation)
    },
    query(requests, onReply) {
      unansweredReads = requests.length
      node.query(requests, (index, reply) => {
        unansweredReads--
        onReply(index, reply)
      })
    },
    isReplyOverdue: () => unansweredReads > 0,
  }
  const running = program({
    ...globals,
    __exported(value: unknown) {
      exported = value
    },
  })
  void (running as Promise<void>).catch((error) => port.fail(error, startupLabel))
  if (typeof resolveDefaultExport(exported) === 'function' && !input.hasReader)
    return { kind: 'exports', exported }
  node.start()
  return { kind: 'stdio', receiver }
}
