import { createConsole } from '../console/console.ts'
import { formatParts, type Inspector } from '../console/inspector.ts'
import type { ProcessInfo } from '../realm/bridge.ts'
import { createAssert } from './assert.ts'
import { Buffer, toBuffer } from './buffer.ts'
import { crypto } from './crypto.ts'
import { EventEmitter } from './events.ts'
import { createFsShim } from './fs.ts'
import { virtualEntryPath } from './names.ts'
import { createNanosecondClock } from './nanosecond-clock.ts'
import { createInterface, Interface } from './readline.ts'
import { StdinShim, WritableShim } from './streams.ts'
import { timers, timersPromises } from './timers.ts'

export type NodeJsHost = {
  id: string
  processInfo: ProcessInfo
  onStdoutLine(line: string): void
  log(text: string): void
  /** Counts a log line, and returns false once the limit is reached. */
  shouldLog(): boolean
  getInspector(): Inspector
  /** Runs `task` as a microtask and reports any error it throws. */
  defer(task: () => void): void
  /** `call` names the API that the program used, such as "process.exit(1)". */
  exit(call: string): never
}

export type NodeJsShim = { globals: object; input: StdinShim; output: WritableShim }

/** The subset of Node.js that Maelstrom-style programs need. */
export function createNodeJsShim(host: NodeJsHost): NodeJsShim {
  const input = new StdinShim(host.defer)
  const output = new WritableShim(1, host.onStdoutLine)
  const stderr = new WritableShim(2, host.log)
  const process = createProcess(host, input, output, stderr)
  const { getInspector } = host
  const console = createConsole({
    stdout: (render) => output.write(`${render()}\n`),
    stderr: (render) => host.shouldLog() && stderr.write(`${render()}\n`),
    getInspector,
    uptime: performance.now,
  })
  const assert = createAssert(getInspector)
  const fs = createFsShim([output, stderr])
  const readline = { createInterface, Interface }
  const builtIns: { [name: string]: unknown } = {
    assert,
    'assert/strict': assert,
    buffer: { Buffer },
    console,
    crypto,
    events: EventEmitter,
    fs,
    'fs/promises': fs.promises,
    os: createOs(host.id),
    path,
    perf_hooks: { performance },
    process,
    readline: { ...readline, promises: readline },
    'readline/promises': readline,
    string_decoder: { StringDecoder },
    timers,
    'timers/promises': timersPromises,
    tty: { isatty: () => false },
    url,
    util: createUtil(getInspector),
  }
  return {
    input,
    output,
    globals: {
      process,
      Buffer,
      console,
      crypto,
      global: globalThis,
      ...timers,
      __filename: virtualEntryPath,
      __dirname: '/',
      __builtIn: (name: string) => builtIns[name],
      __meta: { url: `file://${virtualEntryPath}`, filename: virtualEntryPath, dirname: '/', main: true },
    },
  }
}

function createProcess(
  { exit, defer, processInfo: { pid, env } }: NodeJsHost,
  stdin: StdinShim,
  stdout: WritableShim,
  stderr: WritableShim,
): EventEmitter {
  return Object.assign(new EventEmitter(), {
    stdin,
    stdout,
    stderr,
    hrtime: createHrtime(pid),
    platform: 'linux',
    arch: 'x64',
    version: 'v20.0.0',
    argv: ['node', virtualEntryPath],
    argv0: 'node',
    execArgv: [],
    env,
    exitCode: undefined,
    title: 'node',
    versions: { node: '20.0.0' },
    pid,
    cwd: () => '/',
    uptime: () => performance.now() / 1000,
    memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 }),
    nextTick: (task: (...args: unknown[]) => unknown, ...args: unknown[]) => defer(() => task(...args)),
    exit: (code = 0) => exit(`process.exit(${code})`),
    abort: () => exit('process.abort()'),
  })
}

/** Counts from an arbitrary point before the node's start, such as the machine's boot. */
function createHrtime(pid: number) {
  const originMs = performance.timeOrigin % 1e9
  const readClock = createNanosecondClock(pid, () => originMs + Math.floor(performance.now()))
  const readNanos = () => {
    const { ms, nanos } = readClock()
    return ms * 1e6 + nanos
  }
  const hrtime = ([seconds, nanos]: [number, number] = [0, 0]) => {
    const elapsed = readNanos() - seconds * 1e9 - nanos
    return [Math.floor(elapsed / 1e9), elapsed % 1e9]
  }
  return Object.assign(hrtime, { bigint: () => BigInt(readNanos()) })
}

const createOs = (hostname: string) => ({
  EOL: '\n',
  hostname: () => hostname,
  platform: () => 'linux',
  type: () => 'Linux',
  tmpdir: () => '/tmp',
  homedir: () => '/',
  cpus: () => [{}],
  availableParallelism: () => 1,
})

const join = (...parts: string[]) =>
  parts
    .filter((part) => part !== '')
    .join('/')
    .replace(/\/+/g, '/')
const path = {
  sep: '/',
  join,
  resolve: join,
  basename: (name: string) => name.slice(name.lastIndexOf('/') + 1),
  dirname: (name: string) => name.slice(0, Math.max(1, name.lastIndexOf('/'))),
}

const url = {
  fileURLToPath: (address: string) => `${address}`.replace('file://', ''),
  pathToFileURL: (name: string) => ({ href: `file://${name}`, toString: () => `file://${name}` }),
}

class StringDecoder {
  write(chunk: string | ArrayLike<number>): string {
    return toBuffer(chunk).toString()
  }

  end(): string {
    return ''
  }
}

type Task = (...args: unknown[]) => unknown

const createUtil = (getInspector: () => Inspector) => ({
  format: (...parts: unknown[]) => formatParts(parts, getInspector),
  inspect: Object.assign((...args: Parameters<Inspector['inspect']>) => getInspector().inspect(...args), {
    custom: Symbol.for('nodejs.util.inspect.custom'),
  }),
  TextEncoder,
  TextDecoder,
  formatWithOptions: (options: object, ...parts: unknown[]) =>
    getInspector().formatWithOptions(options, ...parts),
  deprecate: (fn: Task) => fn,
  inherits(subclass: { prototype: object }, superclass: { prototype: object }) {
    Object.setPrototypeOf(subclass.prototype, superclass.prototype)
  },
  promisify:
    (fn: Task) =>
    (...args: unknown[]) =>
      fn === timers.setTimeout
        ? timersPromises.setTimeout(args[0] as number, args[1])
        : new Promise((resolve, reject) => {
            fn(...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)))
          }),
})
