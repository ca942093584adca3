import type { NodePort } from '../../../simulator/node/port.ts'
import type { NodeRuntime } from '../../../simulator/node/runtime.ts'
import { StdioNode } from '../../../simulator/node/stdio-node.ts'
import { protocolViolation, truncateLine } from '../../../simulator/protocol/parse-line.ts'
import { getHandlerLabel, startupLabel } from '../../../simulator/trace/event.ts'
import type { LoadedProgram, ProgramFactory, WasmContext } from '../realm/bridge.ts'
import { resolveDefaultExport } from '../realm/default-export.ts'
import { runGo } from './go.ts'
import { createNodeJsShim } from './modules.ts'

// This file becomes one script, evaluated for each life of a node whose program may read standard input.

/** Such programs log every message, which would take longer than the run: of so many lines each node has its share. */
const mostLogLines = 1000

/**
 * Runs the program with Node.js around it. Who exports a function, and reads nothing, is a program like all others; any
 * other gets what happens as lines.
 */
export function run(
  program: ProgramFactory,
  port: NodePort,
  runtime: NodeRuntime,
  wasm: WasmContext | undefined,
): LoadedProgram {
  if (wasm !== undefined)
    return {
      kind: 'reads',
      receiver: runGo(program, port, runtime, { wasm, maxLogLines: mostLogLines / port.nodeIds.length }),
    }
  let exported: unknown
  let logged = 0
  let during = startupLabel
  const attempt = (task: () => void) => {
    try {
      task()
    } catch (error) {
      port.fail(error, during)
    }
  }
  const nodeJs = createNodeJsShim({
    id: port.id,
    onStdoutLine: (line) => node.handleLine(line),
    log: port.log,
    shouldLog: () => logged++ < mostLogLines / port.nodeIds.length,
    defer: (task) => queueMicrotask(() => attempt(task)),
    exit(how) {
      const error = new Error(ended(how))
      port.fail({ message: `${port.id} ${error.message}`, stack: error.stack }, protocolViolation)
      throw error
    },
  })
  const { input, output, globals } = nodeJs
  const put = (line: string, type: string) => {
    during = getHandlerLabel(type)
    if (input.isClosed) port.fail({ message: `${port.id} ${closed}` }, protocolViolation)
    else attempt(() => input.push(`${line}\n`))
  }
  const soFar = () => {
    if (!input.hasReader) return notRead
    return output.partialLine === '' ? '' : unended(output.partialLine)
  }
  const after = (ms: number, task: () => void) => runtime.setTimer(ms, task, false, 'init')
  const node = new StdioNode(port, { writeLine: put, after, describeSilence: soFar })
  const running = program({
    ...globals,
    __exported(given: unknown) {
      exported = given
    },
  })
  void (running as Promise<void>).catch((error) => port.fail(error, startupLabel))
  if (typeof resolveDefaultExport(exported) === 'function' && !input.hasReader)
    return { kind: 'exports', exported }
  node.start()
  return { kind: 'reads', receiver: node }
}

const ended = (how: string) => `called ${how}, and a node that ends answers nobody`
const notRead = '. It reads no standard input'
const unended = (text: string) => `. It wrote ${truncateLine(text)} and did not end the line`
const closed = 'has closed its standard input, and there are more messages for it'
