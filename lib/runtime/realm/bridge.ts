import type { NodeHost, ProgramInstance } from '../../simulator/cluster/program.ts'
import type { NodePort } from '../../simulator/node/port.ts'
import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import type { JsonFactory } from '../../simulator/protocol/json-copy.ts'
import type { Body, Message } from '../../simulator/protocol/message.ts'
import type { Inspector } from './inspector.ts'

export type Environment = { readonly [name: string]: string | undefined }

/** What the operating system would tell a stdin/stdout program about itself. */
export type ProcessInfo = { pid: number; env: Environment }

/**
 * The host functions that a realm calls. Pass only primitives and host objects: reading a program's object could run
 * its getters or proxy traps and leak host objects to it. Never expose these functions or their errors to the program,
 * because their constructors lead to the host's globals. A returned string is an error for the realm to throw.
 */
export type HostBridge = Omit<NodeHost, 'send' | 'reportOversizedMessage' | 'setTimer' | 'log' | 'fail'> & {
  env: Environment
  /** See `NodePort`. */
  skipStackTraces: boolean
  /** Creates the host objects that message bodies are copied into. */
  jsonFactory: JsonFactory
  send(
    dest: string,
    body: Body,
    size: number,
    msgId: number | undefined,
    inReplyTo: number | undefined,
  ): string | undefined
  reportOversizedMessage(): string | undefined
  setTimer(timer: number, ms: number): string | undefined
  /** `stack` is the stack trace of the call. */
  log(text: string, stack?: string): string | undefined
  /** Whether the run has room for another log line. If not, it records that its logs were cut off. */
  admitLog(): boolean
  /** Whether the run is being repeated to diagnose a hang, so that lines beyond a log limit should go to `watchLog`. */
  watchesLogs(): boolean
  watchLog(text: string, stack?: string): void
  /** `bytes` has one character per byte. Returns the digest in hex. */
  hash(algorithm: string, bytes: string): string
  /** Native code reads `bytes`, so no getter runs. */
  decodeUtf8(bytes: Uint8Array): string
  loadLibrary: LibraryLoader
  fail(activity: string, error: string, stack: string): void
  /** Set only while the program's code is being recorded. */
  recordDiscardedReply: ((dest: string, body: Body, size: number) => void) | undefined
}

/** The npm packages behind the Node.js modules. bin/build/modules.mjs bundles them. */
export type PackageName =
  | 'assert'
  | 'buffer'
  | 'event-target-shim'
  | 'path-browserify'
  | 'readable-stream'
  | 'string_decoder'
  | 'util'
  | 'whatwg-url'

export type LibraryName = 'inspector' | 'node-js' | PackageName

/** Returns a function of the realm that evaluates the library. */
export type LibraryLoader = (name: LibraryName) => (...parameters: unknown[]) => unknown

/** Evaluates the learner's program. `globals` comes from the Node.js or Go shim. Other programs get `__builtIn`. */
export type ProgramFactory = (globals?: object) => unknown

/** Implemented by the node runtime and by the stdio adapter. */
export type MessageReceiver = {
  /** Whether a stdin/stdout program has yet to reply to the read that it just got. */
  isReplyOverdue?(): boolean
  receive(message: Message, contractViolation: string | undefined): void
  /** `reply` is undefined until the node is initialized. */
  query(requests: readonly Body[], onReply: (index: number, reply: object | undefined) => void): void
  /** See `ProgramInstance`. */
  findDueTimer?(): number | undefined
}

/** A compiled module and the realm's WebAssembly API, which is hidden from programs. */
export type WasmContext = {
  WebAssembly: { Instance: new (module: object, imports: object) => object }
  module: object
  /** Reuses an idle instance of the module, or creates one. */
  acquireMachine(create: () => object): object
}

/** What the realm gives to go/main.ts. */
export type GoContext = Pick<NodeJsHost, 'offerLog'> &
  Pick<HostBridge, 'decodeUtf8' | 'keepsLibraryLogs'> & { wasm: WasmContext; processInfo: ProcessInfo }

/** What runs a stdin/stdout program: the Node.js shim, or the export of go/main.ts with the compiled program. */
export type StdioShim =
  | { kind: 'node-js'; create(host: NodeJsHost): NodeJsModule }
  | {
      kind: 'go'
      run(
        program: ProgramFactory,
        port: NodePort,
        runtime: NodeRuntime,
        context: GoContext,
        probe: object | undefined,
      ): MessageReceiver
      module: object
      /** The handle from `createGoProbe`, if the program's code is being recorded. */
      probe?: object | undefined
    }

/** The exports of node-js/main.ts. */
export type NodeJsModule = {
  run(program: ProgramFactory, port: NodePort, runtime: NodeRuntime, processInfo: ProcessInfo): LoadedProgram
  loadModule(name: string): object
  findErrorListener(isRejection: boolean): string | undefined
  findRecovery(error: unknown, isRejection: boolean): string | undefined
}

/** What the realm gives to node-js/main.ts. */
export type NodeJsHost = {
  loadLibrary: LibraryLoader
  loadModule(name: string): object
  getInspector(): Inspector
  hash: HostBridge['hash']
  watchesLogs: HostBridge['watchesLogs']
  watchLog(text: string): void
  /** Logs the line if the run has room. Unlike with `NodePort.log`, no number of lines ends the run. */
  offerLog(text: string): void
  dropLog(nodeLimit: number): void
  /** Ends the run, because the program needs something that the sandbox lacks. */
  rejectFeature(feature: string): never
}

export type LoadedProgram =
  { kind: 'stdio'; receiver: MessageReceiver } | { kind: 'exports'; exported: unknown }

/** The host's handle to one node incarnation. Arguments are host objects, which the realm must only read. */
export type RealmInstance = Pick<ProgramInstance, 'receive' | 'fireTimer' | 'query' | 'captureStack'> & {
  /** Returns an error message if the program's default export is invalid. */
  start(program: ProgramFactory, shim?: StdioShim): string | undefined
  /** Fires the next immediate that is part of the current call, if any, and returns its timer for the host to clear. */
  fireImmediate(): number | undefined
  findDueTimer(): number | undefined
}
