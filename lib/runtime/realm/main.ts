import { createRuntime } from '../../simulator/node/runtime.ts'
import { isThenable, reportRejection } from '../../simulator/node/timers.ts'
import { copyBody } from '../../simulator/protocol/json-copy.ts'
import { isStartupTopology, type Json } from '../../simulator/protocol/message.ts'
import { failedInit, protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { startupLabel, unsupportedFeatureLabel } from '../../simulator/trace/event.ts'
import { maxSmallClusterNodes } from '../../simulator/trace/plan.ts'
import type {
  Environment,
  HostBridge,
  LibraryLoader,
  LoadedProgram,
  MessageReceiver,
  NodeJsHost,
  NodeJsModule,
  ProgramFactory,
  RealmInstance,
  StdioShim,
  WasmContext,
} from './bridge.ts'
import { type ConsoleStream, createConsole } from './console.ts'
import { copyIn, tryCopyIn, tryCopyTopologyIn } from './copy-in.ts'
import { resolveDefaultExport } from './default-export.ts'
import { captureShortStack, describeError, getStack } from './errors.ts'
import { installGlobals } from './globals.ts'
import { getHiddenIntrinsics } from './hidden-intrinsics.ts'
import { ImmediateQueue } from './immediates.ts'
import { type Inspector, loadInspector } from './inspector.ts'
import { callHost, createPort } from './port.ts'
import { createReplyCache } from './reply-cache.ts'
import { Timeout } from './timers.ts'

// Entry point of a realm. It's bundled into one script and evaluated in each new VM context before the learner's
// program. Many node incarnations share a realm, so its globals delegate to the one that is executing.
const { create } = Object
const { WebAssembly } = globalThis as unknown as Pick<WasmContext, 'WebAssembly'>
const ErrorConstructor = Error
export const ownsPromise = Object.prototype.isPrototypeOf.bind(Promise.prototype)
/** Overwrites `RegExp.input`, `RegExp.$1` and the related statics, through which nodes could share state. */
const clearRegExpStatics = RegExp.prototype.exec.bind(/(?:)/, '')

let current: ReturnType<typeof createIncarnation> | undefined
/** Loaded once per run, because it holds on to built-ins that the program may have replaced temporarily. */
let inspector: Inspector | undefined

export const hiddenIntrinsics = [...getHiddenIntrinsics(), create(Timeout.prototype)]

// Leave room for the runtime and host frames above the program's.
ErrorConstructor.stackTraceLimit = 50
installGlobals(() => {
  if (current === undefined) throw new ErrorConstructor('This node has stopped')
  return current
})

/** Creates a node incarnation in this realm, and returns the methods through which the host calls its program. */
export function boot(bridge: HostBridge): RealmInstance {
  let isJavaScript = true
  const incarnation = createIncarnation(bridge, () => isJavaScript)
  const { port, runtime, clock, immediates, loadModule } = incarnation
  let receiver: MessageReceiver = runtime
  const copyReply = createReplyCache((body, previous) =>
    copyBody(body, bridge.maxMessageBytes, bridge.jsonFactory, previous),
  )

  /** Points the realm's globals at this incarnation. Every call into the program starts with it. */
  function resume(): void {
    current = incarnation
    clock.catchUp()
    immediates.beginCall()
    clearRegExpStatics()
  }

  function startProcess(program: ProgramFactory, shim: StdioShim): LoadedProgram {
    const identity = { id: port.id, nodeIds: [...port.nodeIds], incarnation: bridge.incarnation }
    clock.setHeadStart(chooseHeadStartMs(identity, port.random()))
    incarnation.timeOrigin = clock.now() - clock.uptime()
    const processInfo = { pid: assignPid(identity), env: copyIn(bridge.env as Json) as Environment }
    if (shim.kind === 'node-js')
      return incarnation.installShim(shim.create).run(program, port, runtime, processInfo)
    // `shim` is a host object, so it mustn't become `this`.
    const { run, module, probe } = shim
    const decodeUtf8 = (bytes: Uint8Array) => callHost(() => bridge.decodeUtf8(bytes))
    const context = {
      wasm: createWasmContext(module),
      processInfo,
      decodeUtf8,
      offerLog: incarnation.shimHost.offerLog,
      keepsLibraryLogs: bridge.keepsLibraryLogs,
    }
    return { kind: 'stdio', receiver: run(program, port, runtime, context, probe) }
  }

  return {
    start(program, shim) {
      resume()
      isJavaScript = shim?.kind !== 'go'
      try {
        const loaded: LoadedProgram =
          shim === undefined
            ? { kind: 'exports', exported: program(loadModule) }
            : startProcess(program, shim)
        if (loaded.kind === 'stdio') {
          receiver = loaded.receiver
          return undefined
        }
        clock.setHeadStart(0)
        incarnation.timeOrigin = clock.now() - clock.uptime()
        const main = resolveDefaultExport(loaded.exported)
        if (typeof main === 'string') return main
        const result: unknown = main(runtime.node)
        if (isThenable(result)) void reportRejection(port, result, startupLabel)
      } catch (error) {
        port.fail(error, startupLabel)
      }
      return undefined
    },
    receive(message, contractViolation) {
      resume()
      const hasLargeTopology = bridge.nodeIds.length > maxSmallClusterNodes && isStartupTopology(message)
      const copy = hasLargeTopology ? tryCopyTopologyIn(message, port) : tryCopyIn(message, port)
      if (copy !== undefined) receiver.receive(copy, contractViolation)
    },
    fireTimer(timer) {
      resume()
      runtime.fireTimer(timer)
    },
    fireImmediate() {
      const timer = immediates.take(receiver.isReplyOverdue?.() ?? false)
      if (timer !== undefined) runtime.fireTimer(timer)
      return timer
    },
    findDueTimer() {
      resume()
      return receiver.findDueTimer?.()
    },
    query(requests, onReply) {
      resume()
      const copies = tryCopyIn(requests, port)
      if (copies === undefined) return
      receiver.query(copies, (index, body) =>
        callHost(() => onReply(index, body === undefined ? undefined : copyReply(index, body))),
      )
    },
    captureStack: () => getStack(new ErrorConstructor()),
  }
}

/** Builds what the program sees: its `node`, console, clock and the shim that stands in for Node's modules. */
function createIncarnation(bridge: HostBridge, isJavaScript: () => boolean) {
  const loadLibrary: LibraryLoader = (name) => callHost(() => bridge.loadLibrary(name))
  const getInspector = () => {
    inspector ??= loadInspector(loadLibrary('inspector'))
    return inspector
  }
  const clock = createClock(bridge)
  const { now, uptime } = clock
  // A discarded line still counts toward the limit on logs.
  const write: ConsoleStream = (render) => port.log(callHost(bridge.keepsLogs) ? render() : '')
  const nodeConsole = createConsole({ stdout: write, stderr: write, getInspector, uptime })
  const port = createPort(bridge, nodeConsole.log, () =>
    isJavaScript() && bridge.keepsLogs() ? captureShortStack() : undefined,
  )

  let shim: NodeJsModule | undefined
  const installShim = (createShim: (host: NodeJsHost) => NodeJsModule) => {
    shim = createShim(shimHost)
    return shim
  }
  const loadModule = (name: string) => {
    shim ??= loadLibrary('node-js')(shimHost) as NodeJsModule
    return shim.loadModule(name)
  }
  const rejectFeature = (feature: string) => {
    const error = new ErrorConstructor(`${feature} isn't available in the sandbox`)
    // Fail first. A node that caught the error would go on, and give wrong answers that aren't its fault.
    port.fail({ message: feature, stack: getStack(error) }, unsupportedFeatureLabel)
    throw error
  }
  const describeRecovery = (error: unknown, isRejection: boolean) => {
    try {
      const event = shim?.findRecovery(error, isRejection)
      return event && `Recovering from that with \`process.on('${event}')\``
    } catch {
      // The program has replaced a method of `process`.
      return undefined
    }
  }
  // In Node.js, the process would survive an error that it listens for, so the error proves nothing.
  const { fail } = port
  port.fail = (error, activity, callSite) => {
    const isThrown =
      activity !== protocolViolation && activity !== failedInit && activity !== unsupportedFeatureLabel
    const feature = isThrown ? describeRecovery(error, false) : undefined
    if (feature === undefined) fail(error, activity, callSite)
    else
      fail(
        { message: `${describeError(error)}. ${feature}`, stack: getStack(error) },
        unsupportedFeatureLabel,
      )
  }
  // A program that replaces built-ins can make the arguments any values.
  const hash = (algorithm: string, bytes: string) => callHost(() => bridge.hash(`${algorithm}`, `${bytes}`))
  const shimHost: NodeJsHost = {
    loadLibrary,
    loadModule,
    getInspector,
    hash,
    rejectFeature,
    watchesLogs: () => callHost(bridge.watchesLogs),
    watchLog: (text) =>
      callHost(() => bridge.watchLog(`${text}`, isJavaScript() ? captureShortStack() : undefined)),
    offerLog(text) {
      if (callHost(bridge.admitLog)) port.log(text)
      else if (shimHost.watchesLogs()) shimHost.watchLog(text)
    },
    dropLog: (nodeLimit) => callHost(() => bridge.dropLog(+nodeLimit)),
  }

  return {
    port,
    runtime: createRuntime(port),
    nodeConsole,
    clock,
    now,
    uptime,
    immediates: new ImmediateQueue(),
    timersByNumber: create(null),
    loadModule,
    installShim,
    shimHost,
    rejectFeature,
    describeRecovery,
    listensForRejections: () => shim?.findErrorListener(true) !== undefined,
    timeOrigin: now() - uptime(),
  }
}

/** A stdin/stdout program gets a head start: its wall clock is set back while it starts and handles `init`. */
function createClock(bridge: HostBridge) {
  let headStartMs = 0
  let waitedMs = 0
  return {
    now: () => callHost(bridge.now) - headStartMs,
    uptime: () => callHost(bridge.uptime) + waitedMs,
    setHeadStart(ms: number): void {
      headStartMs = ms
    },
    /** Lets the head start pass, so the wall clock and the uptime advance by it together. */
    catchUp(): void {
      waitedMs += headStartMs
      headStartMs = 0
    },
  }
}

/** Idle WebAssembly instances by module. They're pooled because instantiation is slow. */
const machines = new WeakMap<object, object[]>()
const releaseCallbacks: (() => void)[] = []

function createWasmContext(module: object): WasmContext {
  const idle = machines.getOrInsert(module, [])
  return {
    WebAssembly,
    module,
    acquireMachine(create) {
      const machine = idle.pop() ?? create()
      releaseCallbacks.push(() => idle.push(machine))
      return machine
    },
  }
}

/** Releases all incarnations and their resources. */
export function reset(): void {
  current = undefined
  inspector = undefined
  for (const release of releaseCallbacks.splice(0).reverse()) release()
}

export function describeRejection(reason: unknown): { error: string; stack: string } {
  const feature = current?.describeRecovery(reason, true)
  return {
    error: `${describeError(reason)}${feature ? `. ${feature}` : ''}`,
    stack: getStack(reason),
  }
}

/** Reports the size and stack trace of every buffer allocation, since the heap limit doesn't cover buffers. */
export function reportBuffers(report: (bytes: number, stack: string) => void): void {
  const globals = globalThis as unknown as { [name: string]: new (...args: unknown[]) => ArrayBufferView }
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (!/.Array$|^ArrayBuffer$/.test(name)) continue
    globals[name] = new Proxy(globals[name] as (typeof globals)[string], {
      construct(target, args, newTarget) {
        const buffer = Reflect.construct(target, args, newTarget)
        const stack = `${new Error().stack}`
        callHost(() => report(buffer.byteLength, stack))
        return buffer
      },
    })
  }
}

type NodeIdentity = Pick<HostBridge, 'id' | 'nodeIds' | 'incarnation'>

const firstPid = 1000
const startIntervalMs = 4

/** Unique among all incarnations of all nodes, as on a single machine. */
function assignPid({ id, nodeIds, incarnation }: NodeIdentity): number {
  return firstPid + (incarnation - 1) * nodeIds.length + nodeIds.indexOf(id)
}

/**
 * How many milliseconds before the run the node's process started. Real processes start at different times, and
 * programs rely on that when they seed an RNG from the clock. It also keeps Go's tickers out of phase, which return to
 * their schedule after a late tick. A restarted node starts on time, so that its clock never goes backward.
 */
function chooseHeadStartMs({ id, nodeIds, incarnation }: NodeIdentity, random: number): number {
  if (incarnation > 1) return 0
  return Math.ceil((nodeIds.length - nodeIds.indexOf(id) - random) * startIntervalMs)
}
