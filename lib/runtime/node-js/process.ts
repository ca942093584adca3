import { createRng } from '../../simulator/random.ts'
import { unsupportedGlobalNames, virtualEntryPath } from '../program/node-js-names.ts'
import { consoleInputFeature } from '../program/other-runtimes.ts'
import type { ProcessInfo } from '../realm/bridge.ts'
import { createConsole } from '../realm/console.ts'
import { addMissingMethods } from '../realm/missing-methods.ts'
import { createNanosecondClock } from '../realm/nanosecond-clock.ts'
import { checkFunction, checkRange, createTypeError } from '../realm/node-errors.ts'
import { EventEmitter } from './events.ts'
import { createFsShim } from './fs.ts'
import { host, packageProcess } from './host.ts'
import { defineLazily, loadModule, moduleFactories } from './modules.ts'
import { createReadlineModule, createReadlinePromisesModule } from './readline.ts'
import { StdinShim, WritableShim } from './streams.ts'

type ProcessOptions = {
  id: string
  processInfo: ProcessInfo
  onStdoutLine(line: string): void
  onFileLine(line: string): void
  log(text: string): void
  /** Counts a log line, and returns false once the limit is reached. */
  shouldLog(): boolean
  /** Runs `task` as a microtask and reports any error it throws. */
  defer(task: () => void): void
  /** `call` names the API that the program used, such as "process.exit(1)". */
  exit(call: string): never
}

/** The modules and globals that only a stdin/stdout program has. */
export function startProcess(options: ProcessOptions) {
  const input = new StdinShim()
  const output = new WritableShim(1, options.onStdoutLine)
  const stderr = new WritableShim(2, options.log)
  const console = createConsole({
    stdout: (render) => output.write(`${render()}\n`),
    stderr: (render) =>
      options.shouldLog() ? stderr.write(`${render()}\n`) : host.watchesLogs() && host.watchLog(render()),
    getInspector: host.getInspector,
    uptime: performance.now,
  })
  addMissingMethods(console, 'console', 'Console', host.rejectFeature)
  Object.defineProperty(console, Symbol.asyncIterator, {
    value: () => host.rejectFeature(consoleInputFeature),
  })
  Object.assign(packageProcess, {
    stdin: input.stream,
    stdout: output.stream,
    stderr: stderr.stream,
    nextTick: (task: (...args: unknown[]) => unknown, ...args: unknown[]) => {
      checkFunction('callback', task)
      options.defer(() => task(...args))
    },
  })
  let files: ReturnType<typeof createFsShim> | undefined
  const getFiles = () => {
    files ??= createFsShim([output, stderr], options.onFileLine)
    return files
  }
  Object.assign(moduleFactories, {
    console: () => console,
    fs: () => Object.assign(getFiles().fs, { promises: loadModule('fs/promises') }),
    'fs/promises': () => getFiles().promises,
    os: () => createOs(options.id),
    process: () => createProcess(options),
    readline: () => {
      const readline = createReadlineModule(input)
      defineLazily(readline, 'promises', () => loadModule('readline/promises'))
      return readline
    },
    'readline/promises': () =>
      addMissingMethods(
        createReadlinePromisesModule(input),
        'readline/promises',
        'Readline',
        host.rejectFeature,
      ),
    tty: () => ({ isatty: () => false }),
  })
  const process = loadModule('process') as EventEmitter
  const globals = {
    process,
    console,
    global: globalThis,
    ...Object.fromEntries(unsupportedGlobalNames.map((name) => [name, createGlobalStub(name)])),
    __filename: virtualEntryPath,
    __dirname: '/',
    __builtIn: loadModule,
    __meta: { url: `file://${virtualEntryPath}`, filename: virtualEntryPath, dirname: '/', main: true },
  }
  return { input, output, globals, process }
}

/** The stubs share it, because a class for each would slow down every node's start. */
class Unsupported {}

/** Rejects every use except `instanceof`, which is false. */
function createGlobalStub(name: string): object {
  const reject = () => host.rejectFeature(name)
  return new Proxy(Unsupported, {
    apply: reject,
    construct: reject,
    get: (target, key) =>
      typeof key === 'symbol' || key === 'prototype' ? Reflect.get(target, key) : reject(),
  })
}

function createProcess({ id, exit, log, processInfo: { pid, env } }: ProcessOptions): EventEmitter {
  const process = new EventEmitter()
  type WarningOptions = { type?: string; code?: string | undefined; detail?: string }
  const emitWarning = (warning: string | Error, kind?: string | WarningOptions, givenCode?: unknown) => {
    if (typeof warning !== 'string' && !(warning instanceof Error))
      throw createTypeError('warning', 'a string or an Error')
    const named = {
      ...(typeof kind === 'string' && { type: kind }),
      ...(typeof givenCode === 'string' && { code: givenCode }),
    }
    const { type = 'Warning', code, detail }: WarningOptions = typeof kind === 'object' ? (kind ?? {}) : named
    const fields = { name: type, ...(code && { code }), ...(detail && { detail }) }
    const error = typeof warning === 'string' ? Object.assign(new Error(warning), fields) : warning
    packageProcess.nextTick(() => {
      log(`${error}`)
      process.emit('warning', error)
    })
  }
  return Object.assign(process, {
    ...packageProcess,
    hrtime: createHrtime(id, pid),
    platform: 'linux',
    arch: 'x64',
    version: 'v26.0.0',
    argv: ['node', virtualEntryPath],
    argv0: 'node',
    execArgv: [],
    env,
    exitCode: undefined,
    title: 'node',
    versions: { node: '26.0.0' },
    pid,
    release: { name: 'node' },
    emitWarning,
    uptime: () => performance.now() / 1000,
    exit: (code = Reflect.get(process, 'exitCode') ?? 0) => exit(`process.exit(${code})`),
    abort: () => exit('process.abort()'),
  })
}

/** Counts from the boot of the node's machine, so it differs between nodes, and keeps counting through a restart. */
function createHrtime(id: string, pid: number) {
  const bootOffsetMs = Math.floor(createRng(0, `boot ${id}`)() * 3_600_000)
  const originMs = (performance.timeOrigin % 1e9) + bootOffsetMs
  const readClock = createNanosecondClock(pid, () => originMs + Math.floor(performance.now()))
  const readNanos = () => {
    const { ms, nanos } = readClock()
    return ms * 1e6 + nanos
  }
  const hrtime = (previous: [number, number] = [0, 0]) => {
    if (!Array.isArray(previous)) throw createTypeError('time', 'an array')
    checkRange('time.length', previous.length, 2, 2)
    const elapsed = readNanos() - previous[0] * 1e9 - previous[1]
    const seconds = Math.floor(elapsed / 1e9)
    return [seconds, elapsed - seconds * 1e9]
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
  cpus: () => [{ model: 'simulated', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  availableParallelism: () => 1,
})
