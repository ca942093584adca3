import { promiseHooks, setFlagsFromString } from 'node:v8'
import vm from 'node:vm'
import nodeJsSource from 'virtual:node-js'
import {
  type NodeHost,
  type NodeProgram,
  type ProgramInstance,
  RunAborted,
} from '../../../simulator/cluster/program.ts'
import type { Recorder } from '../../../simulator/cluster/recorder.ts'
import { simulate } from '../../../simulator/cluster/simulate.ts'
import { defaultJsonFactory } from '../../../simulator/protocol/json-copy.ts'
import type { RunEnd } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { decodeGoProgram, isGoProgram } from '../go/code.ts'
import type { UnhandledRejection } from '../ipc.ts'
import type { HostBridge, NodeJsModule, ProgramFactory as Script } from '../realm/bridge.ts'
import { compileScript, nodeJsHeader } from '../script.ts'
import { realmScriptName } from '../script-names.ts'
import type { PooledRealm, RealmPool } from './realm-pool.ts'
import { maxErrorLength, truncateStack, truncateText } from './truncate.ts'

type Factories = [program: Script, nodeJs?: () => NodeJsModule]

/** Thrown into a realm to leave it; the run has ended already, so nobody reads it. */
const runIsOver = 'the run is over'

const { Module } = (globalThis as unknown as { WebAssembly: { Module: new (code: Buffer) => object } })
  .WebAssembly
const nothing = new vm.Script('')
const nodeJs = new vm.Script(`(function () { ${nodeJsSource}\nreturn __nodeJs })`, {
  filename: realmScriptName,
})

/**
 * The learner's program. It is evaluated anew for each life of each node, so that module variables stay within the node.
 * All lives of a run share a realm, for V8 optimizes a function for each realm anew. Whoever changes anything in a realm
 * (`globalThis`, a built-in) gets one for each life instead.
 */
export class RealmProgram implements NodeProgram {
  /** The program, and for one that may read standard input, what it has around it. */
  readonly #scripts: vm.Script[]
  /** What all nodes of a program written in Go are instances of. */
  readonly #module: object | undefined
  readonly #pool: RealmPool
  readonly #inUse: { node: string; realm: PooledRealm }[] = []
  #isShared = true
  /** Weak: a realm that no later run may have is let go with its program. */
  readonly #factories = new WeakMap<PooledRealm, Factories>()
  /** Whether it has ever made a promise: before that there is nothing that could wait for its turn. */
  #makesPromises = false
  /** Whether the runtime's errors go without the lines they come from, which only matter in a run that throws. */
  skipStackTraces = true

  constructor(code: string, pool: RealmPool) {
    const readsInput = code.startsWith(nodeJsHeader) || isGoProgram(code)
    this.#scripts = [compileScript(code), ...(readsInput ? [nodeJs] : [])]
    if (isGoProgram(code)) this.#module = compiled(decodeGoProgram(code).wasm)
    this.#pool = pool
  }

  run(plan: Plan, recorder: Recorder): RunEnd {
    return this.withPromiseTracking(() => simulate(plan, this, recorder))
  }

  /** Lets somebody call the program, and listens whether it makes a promise. */
  withPromiseTracking<Result>(call: () => Result): Result {
    if (this.#makesPromises) return call()
    const stopListening = promiseHooks.onInit(() => {
      this.#makesPromises = true
      stopListening()
    }) as () => void
    const result = call()
    stopListening()
    return result
  }

  get isShared(): boolean {
    return this.#isShared
  }

  /** Whether the last run has left anything in a realm, by which lives that share it could have noticed one another. */
  get hasModifiedRealm(): boolean {
    return this.#inUse.some(({ realm }) => !this.#pool.isPristine(realm))
  }

  /** From now on each life has a realm of its own. */
  isolateRealms(): void {
    this.#isShared = false
    this.#inUse.length = 0
  }

  /** Tells of a promise of the program's that was rejected and that nobody handled. */
  describeRejection(promise: object, reason: unknown): UnhandledRejection | undefined {
    const found = this.#inUse.find(({ realm }) => realm.ownsPromise(promise))
    const described = (found ?? this.#inUse[0])?.realm.describeRejection(reason)
    // We threw that ourselves, to leave an async function.
    if (described?.error.endsWith(runIsOver)) return undefined
    return (
      described && {
        node: found?.node ?? '',
        error: truncateText(described.error, maxErrorLength),
        stack: truncateStack(described.stack),
      }
    )
  }

  /**
   * Called when a run is over and nothing of it will be called again. After a run that broke off in the middle of a step
   * (it is not `whole`), something may still wait for its turn in a realm.
   */
  release({ reusable }: { reusable: boolean }): void {
    const realms = this.#inUse.map(({ realm }) => realm)
    this.#inUse.length = 0
    if (reusable) this.#pool.release(realms.filter((realm) => this.#isShared || this.#pool.isPristine(realm)))
  }

  /** Called when one life of a node is over and others go on. */
  releaseNode(node: string): void {
    if (this.#isShared) return
    const [ended] = this.#inUse.splice(
      this.#inUse.findIndex((one) => one.node === node),
      1,
    )
    if (ended !== undefined && this.#pool.isPristine(ended.realm)) this.#pool.release([ended.realm])
  }

  create(host: NodeHost): ProgramInstance {
    const realm = this.#realmFor(host.id)
    const inside = realm.boot(createBridge(host, this.skipStackTraces))
    return {
      start: () => inside.start(...this.#factoriesIn(realm), this.#module),
      receive: inside.receive,
      fireTimer: inside.fireTimer,
      query: inside.query,
      captureStack: inside.captureStack,
      drainMicrotasks: () => {
        if (this.#makesPromises) nothing.runInContext(realm.context)
      },
    }
  }

  #realmFor(node: string): PooledRealm {
    const [common] = this.#inUse
    if (this.#isShared && common !== undefined) return common.realm
    const realm = this.#pool.acquire()
    this.#inUse.push({ node, realm })
    return realm
  }

  /** Kept, so that what V8 learns of the program in one run serves the next. */
  #factoriesIn(realm: PooledRealm): Factories {
    const existing = this.#factories.get(realm)
    if (existing !== undefined) return existing
    const factories = this.#scripts.map((script) => script.runInContext(realm.context)) as Factories
    this.#factories.set(realm, factories)
    return factories
  }
}

/** Without a prototype it leads a program to nothing of the host's. */
function compiled(wasm: Buffer): object {
  // V8 makes a function faster after so many bytes of it were run. Most runs are over before that pays.
  setFlagsFromString('--wasm-tiering-budget=10000000')
  return Object.setPrototypeOf(new Module(wasm), null)
}

function createBridge(host: NodeHost, skipsStacks: boolean): HostBridge {
  return {
    skipStackTraces: skipsStacks,
    id: host.id,
    nodeIds: host.nodeIds,
    maxMessageBytes: host.maxMessageBytes,
    jsonFactory: defaultJsonFactory,
    send: (dest, body, size, msgId, inReplyTo) =>
      problemOf(() => host.send(dest, body, size, msgId, inReplyTo)),
    reportOversizedMessage: () => problemOf(host.reportOversizedMessage),
    setTimer: (timer, ms) => problemOf(() => host.setTimer(timer, ms)),
    clearTimer: host.clearTimer,
    now: host.now,
    uptime: host.uptime,
    random: host.random,
    log: (text) => problemOf(() => host.log(text)),
    fail: (during, error, stack) =>
      host.fail({ during, error: truncateText(error, maxErrorLength), stack: truncateStack(stack) }),
    dropMessage: host.dropMessage,
  }
}

/** Turns what the host throws into a text for the realm to throw; the program's own errors pass through. */
function problemOf(act: () => void): string | undefined {
  try {
    act()
    return undefined
  } catch (error) {
    if (error instanceof RunAborted) return runIsOver
    if (error instanceof Error) return error.message
    throw error
  }
}
