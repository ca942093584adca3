import { hash } from 'node:crypto'
import path from 'node:path'
import { isUint8Array } from 'node:util/types'
import { promiseHooks } from 'node:v8'
import vm from 'node:vm'
import goSource from 'virtual:go'
import nodeJsSource from 'virtual:node-js'
import type { PlanExtension } from '../../simulator/cluster/plan-scheduler.ts'
import {
  type NodeHost,
  type NodeProgram,
  type ProgramInstance,
  RunAborted,
} from '../../simulator/cluster/program.ts'
import type { Recorder } from '../../simulator/cluster/recorder.ts'
import { Simulation } from '../../simulator/cluster/simulate.ts'
import { defaultJsonFactory } from '../../simulator/protocol/json-copy.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Executable } from '../program/bundle.ts'
import { hasRealmMark } from '../program/global-state.ts'
import type { ProbeControl, ProbeHost } from '../program/probe-api.ts'
import { compileScript, type ScriptOptions } from '../program/script.ts'
import { programScriptName, realmScriptName } from '../program/script-names.ts'
import type { Environment, HostBridge, ProgramFactory as Script, StdioShim } from '../realm/bridge.ts'
import { selectGoEnvironment } from '../realm/go-environment.ts'
import type { CallLog, ProgramSettings, UnhandledRejection } from '../sandbox/ipc.ts'
import { CodeRecorder } from './code-recorder.ts'
import type { PooledRealm, RealmPool } from './realm-pool.ts'
import { maxErrorLength, truncateStack, truncateText } from './truncate.ts'

type Factories = { program: Script; shim: StdioShim | undefined; createGoProbe?: GoModule['createGoProbe'] }

/** The exports of ../go/main.ts. */
type GoModule = {
  runGo: Extract<StdioShim, { kind: 'go' }>['run']
  createGoProbe(host: ProbeHost, stackPaths: string): ProbeControl<object>
}

/** Gets log lines as they're written, including those that the trace has no room for. */
type LogWatcher = { readonly watchesLogs: boolean; watchLog(log: CallLog): void }

/** A sentinel that unwinds the program after its run ends. It's a string because host errors can't enter a realm. */
const runAbortedCode = 'ERR_RUN_ABORTED'

const { Module } = (globalThis as unknown as { WebAssembly: { Module: new (code: Buffer) => object } })
  .WebAssembly
const programFrame = new RegExp(`${programScriptName}:\\d{1,9}:\\d{1,9}`)
const emptyScript = new vm.Script('')
const utf8Decoder = new TextDecoder()
const shimScripts: { [Kind in StdioShim['kind']]?: vm.Script } = {}

/** Compiled on first use, because most programs don't need one. */
function getShimScript(kind: StdioShim['kind']): vm.Script {
  shimScripts[kind] ??= new vm.Script(
    kind === 'go'
      ? `(function () { ${goSource}\nreturn __go })()`
      : `(function (__host) { ${nodeJsSource}\nreturn __nodeJs })`,
    { filename: realmScriptName },
  )
  return shimScripts[kind]
}

/**
 * A learner's program, evaluated once per node incarnation so that nodes don't share module state. Incarnations share
 * a realm, because V8 optimizes code per realm, unless the program is untrusted or may modify `globalThis` or a built-in.
 */
export class RealmProgram implements NodeProgram {
  readonly usesStdio: boolean
  readonly hasOneWakeUp: boolean
  readonly #script: vm.Script
  /** Go programs only. */
  readonly #wasmModule: object | undefined
  /** The learner's files, one to a line, as Go's stack traces name them. */
  readonly #stackPaths: string
  readonly #env: Environment
  readonly #pool: RealmPool
  readonly #inUse: { node: string; realm: PooledRealm }[] = []
  #isShared: boolean
  /** A realm that looks pristine can still hold state, in any object that the pool's snapshot doesn't reach. */
  readonly #reusesRealms: boolean
  /** Weak, so that discarded realms can be garbage collected. */
  readonly #factories = new WeakMap<PooledRealm, Factories>()
  /** Microtask draining is skipped until the program creates its first promise. */
  #usesPromises = false
  /** Stack traces are expensive, and only needed for a run that throws. */
  skipStackTraces = true
  readonly #isInstrumented: boolean
  /** The current run's recorder, if the program is instrumented. */
  #codeRecorder: CodeRecorder | undefined
  #simulation: Simulation | undefined
  #logWatcher: LogWatcher | undefined

  constructor(
    program: Executable,
    pool: RealmPool,
    { env = {}, isolatesNodes = false, ...scriptOptions }: ScriptOptions & ProgramSettings = {},
  ) {
    this.#isShared = !isolatesNodes
    this.#reusesRealms = !isolatesNodes && !hasRealmMark(program.code, 'shared')
    this.#isInstrumented = scriptOptions.isInstrumented === true
    this.#script = compileScript(program, scriptOptions)
    const wasm = program.kind === 'go' ? Buffer.from(program.code, 'base64') : undefined
    this.#wasmModule = wasm && compileWasmModule(wasm)
    this.usesStdio = program.kind !== 'node-api'
    this.hasOneWakeUp = program.kind === 'go'
    this.#env = wasm ? selectGoEnvironment(wasm, env) : env
    this.#stackPaths =
      program.kind === 'go'
        ? program.sources.map(({ stackPath }) => stackPath.replaceAll(path.sep, '/')).join('\n')
        : ''
    this.#pool = pool
  }

  run(plan: Plan, recorder: Recorder, logWatcher?: LogWatcher, recordsFrom?: number): RunEnd {
    this.#logWatcher = logWatcher
    if (this.#isInstrumented) this.#codeRecorder = new CodeRecorder(recorder, this.usesStdio, recordsFrom)
    const simulation = new Simulation(plan, this, this.#codeRecorder ?? recorder)
    this.#simulation = simulation
    // Like stack traces, this is worth its cost only in a run that is known to throw.
    const stopWatching = this.skipStackTraces ? undefined : this.#codeRecorder?.watchPromises()
    const end = this.withPromiseTracking(() => simulation.run())
    stopWatching?.()
    return end
  }

  /** Continues the last run, which must have finished and not been released. */
  extend(extension: PlanExtension): RunEnd {
    return this.withPromiseTracking(() => (this.#simulation as Simulation).extend(extension))
  }

  /** Runs `call` and records whether it creates a promise. */
  withPromiseTracking<Result>(call: () => Result): Result {
    if (this.#usesPromises) return call()
    const stopListening = promiseHooks.onInit(() => {
      this.#usesPromises = true
      stopListening()
    }) as () => void
    const result = call()
    stopListening()
    return result
  }

  get isGo(): boolean {
    return this.#wasmModule !== undefined
  }

  get isShared(): boolean {
    return this.#isShared
  }

  /** If true, nodes could have shared state through the realm during the last run. */
  get hasModifiedRealm(): boolean {
    return this.#inUse.some(({ realm }) => !this.#pool.isPristine(realm))
  }

  /** Gives each future incarnation its own realm. */
  isolateRealms(): void {
    this.#isShared = false
    this.#inUse.length = 0
  }

  /** Loads the script into `count` realms ahead of a run, without running any of the learner's code. */
  preload(count: number): void {
    const realms = Array.from({ length: count }, () => this.#pool.acquire())
    for (const realm of realms) this.#getFactories(realm)
    this.#pool.release(realms)
  }

  describeRejection(promise: object, reason: unknown): UnhandledRejection | undefined {
    const owner = this.#inUse.find(({ realm }) => realm.ownsPromise(promise))
    const description = (owner ?? this.#inUse[0])?.realm.describeRejection(reason)
    if (description?.error.endsWith(runAbortedCode)) return undefined
    return (
      description && {
        node: owner?.node ?? '',
        error: truncateText(description.error, maxErrorLength),
        stack: truncateStack(description.stack),
        call: this.#codeRecorder?.settlingCalls.get(promise),
      }
    )
  }

  /** Call after each run. Realms aren't `reusable` after an aborted call, which may have left microtasks queued. */
  release({ reusable }: { reusable: boolean }): void {
    this.#simulation = undefined
    this.#logWatcher = undefined
    const realms = this.#inUse.map(({ realm }) => realm)
    this.#inUse.length = 0
    if (reusable && this.#reusesRealms)
      this.#pool.release(realms.filter((realm) => this.#isShared || this.#pool.isPristine(realm)))
    // A discarded realm can outlive several collections, and would keep the whole simulation alive.
    else for (const realm of realms) realm.reset()
  }

  create(host: NodeHost): ProgramInstance {
    const realm = this.#acquireRealm(host.id)
    const instance = realm.boot(
      createBridge(host, realm, this.#env, this.skipStackTraces, this.#codeRecorder, this.#logWatcher),
    )
    let hasMicrotasks = true
    return {
      start: () => {
        const { program, shim, createGoProbe } = this.#getFactories(realm)
        if (shim?.kind === 'go' && createGoProbe) {
          const probe = this.#codeRecorder?.attachGo(host.id, (calls) =>
            createGoProbe(calls, this.#stackPaths),
          )
          return instance.start(program, { ...shim, probe })
        }
        const probe = this.#codeRecorder?.attach(host.id, realm.context)
        return instance.start(probe ? (program(probe) as Script) : program, shim)
      },
      receive: instance.receive,
      fireTimer: (id) => {
        this.#codeRecorder?.recordTimer({ kind: 'fired', id })
        instance.fireTimer(id)
      },
      findDueTimer: this.#wasmModule && instance.findDueTimer,
      query: instance.query,
      captureStack: instance.captureStack,
      drainMicrotasks: () => {
        for (;;) {
          if (this.#usesPromises && hasMicrotasks) emptyScript.runInContext(realm.context)
          // Go's only promise reports an error during startup.
          hasMicrotasks = !this.isGo
          const timer = this.usesStdio ? instance.fireImmediate() : undefined
          if (timer === undefined) break
          host.clearTimer(timer)
          this.#codeRecorder?.recordTimer({ kind: 'fired', id: timer })
        }
        this.#codeRecorder?.endCall()
      },
    }
  }

  #acquireRealm(node: string): PooledRealm {
    const [shared] = this.#inUse
    if (this.#isShared && shared !== undefined) return shared.realm
    const realm = this.#pool.acquire()
    this.#inUse.push({ node, realm })
    return realm
  }

  /** Cached, so that V8's optimizations carry over between runs. */
  #getFactories(realm: PooledRealm): Factories {
    const existing = this.#factories.get(realm)
    if (existing !== undefined) return existing
    // Frozen, because a stack trace's call sites can reveal a factory, and all the realm's nodes share it.
    const load = <Loaded>(script: vm.Script) => Object.freeze(script.runInContext(realm.context)) as Loaded
    const factories: Factories = { program: load(this.#script), shim: undefined }
    if (this.#wasmModule) {
      const { runGo, createGoProbe } = load<GoModule>(getShimScript('go'))
      factories.shim = { kind: 'go', run: Object.freeze(runGo), module: this.#wasmModule }
      factories.createGoProbe = createGoProbe
    } else if (this.usesStdio) factories.shim = { kind: 'node-js', create: load(getShimScript('node-js')) }
    this.#factories.set(realm, factories)
    return factories
  }
}

/** Removes the module's prototype, which would expose host objects to the program. */
function compileWasmModule(wasm: Buffer): object {
  return Object.setPrototypeOf(new Module(wasm), null)
}

function createBridge(
  host: NodeHost,
  realm: PooledRealm,
  env: Environment,
  skipStackTraces: boolean,
  codeRecorder: CodeRecorder | undefined,
  logWatcher: LogWatcher | undefined,
): HostBridge {
  const findFrame = (stack: string | undefined) => stack && (programFrame.exec(stack)?.[0] ?? '')
  const watchLog: HostBridge['watchLog'] = (text, stack) =>
    logWatcher?.watchLog({ text, frame: findFrame(stack) ?? '' })
  // Spreading `host` would give each bridge its own shape in V8, and slow down every call through it.
  return {
    skipStackTraces,
    id: host.id,
    nodeIds: host.nodeIds,
    incarnation: host.incarnation,
    env,
    maxMessageBytes: host.maxMessageBytes,
    initTimeoutMs: host.initTimeoutMs,
    jsonFactory: defaultJsonFactory,
    send: (dest, body, size, msgId, inReplyTo) =>
      catchHostError(() => host.send(dest, body, size, msgId, inReplyTo)),
    reportOversizedMessage: () => catchHostError(host.reportOversizedMessage),
    setTimer: (id, delayMs) =>
      catchHostError(() => {
        host.setTimer(id, delayMs)
        codeRecorder?.recordTimer({ kind: 'set', id, delayMs })
      }),
    clearTimer: (id) => {
      host.clearTimer(id)
      codeRecorder?.recordTimer({ kind: 'canceled', id })
    },
    now: host.now,
    uptime: host.uptime,
    random: host.random,
    log: (text, stack) =>
      catchHostError(() => {
        watchLog(text, stack)
        host.log(text, findFrame(stack))
      }),
    keepsLogs: logWatcher ? () => host.keepsLogs() || logWatcher.watchesLogs : host.keepsLogs,
    admitLog() {
      const hasRoom = host.keepsLogs()
      if (!hasRoom) host.dropLog()
      return hasRoom
    },
    dropLog: host.dropLog,
    readsAlways: host.readsAlways,
    keepsLibraryLogs: host.keepsLibraryLogs,
    watchesLogs: () => logWatcher?.watchesLogs === true,
    watchLog,
    hash: (algorithm, bytes) => hash(algorithm, Buffer.from(bytes, 'latin1')),
    decodeUtf8: (bytes) => (isUint8Array(bytes) ? utf8Decoder.decode(bytes) : ''),
    loadLibrary: realm.loadLibrary,
    fail: (during, error, stack) =>
      host.fail({
        during: truncateText(during, maxErrorLength),
        error: truncateText(error, maxErrorLength),
        stack: truncateStack(stack),
      }),
    dropMessage: host.dropMessage,
    recordDiscardedReply: codeRecorder?.recordDiscardedReply.bind(codeRecorder),
  }
}

/** Converts a host error to a string for the realm to throw. The program's own errors pass through. */
function catchHostError(action: () => void): string | undefined {
  try {
    action()
    return undefined
  } catch (error) {
    if (error instanceof RunAborted) return runAbortedCode
    if (error instanceof Error) return error.message
    throw error
  }
}
