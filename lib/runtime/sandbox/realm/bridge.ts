import type { NodePort } from '../../../simulator/node/port.ts'
import type { NodeRuntime } from '../../../simulator/node/runtime.ts'
import type { JsonFactory } from '../../../simulator/protocol/json-copy.ts'
import type { Body, Message } from '../../../simulator/protocol/message.ts'

/**
 * The host's functions as a realm sees them. They take primitives and the host's own objects, and never one of the
 * program's: to read it may call the program, and would hand it what the host calls with. Nor may they get into the
 * program's hands, for a host function leads to the host's globals. What they throw is caught at the border.
 */
export type HostBridge = {
  id: string
  nodeIds: string[]
  maxMessageBytes: number
  /** See `Port`. */
  skipStackTraces: boolean
  /** Makes the host's objects that a body is copied into. */
  jsonFactory: JsonFactory
  /** Returns what is wrong with the message, if anything. */
  send(
    dest: string,
    body: Body,
    size: number,
    msgId: number | undefined,
    inReplyTo: number | undefined,
  ): string | undefined
  reportOversizedMessage(): string | undefined
  setTimer(timer: number, ms: number): string | undefined
  clearTimer(timer: number): void
  now(): number
  uptime(): number
  random(): number
  log(text: string): string | undefined
  fail(during: string, error: string, stack: string): void
  dropMessage(reason: 'filter' | 'unhandled'): void
}

/** Evaluates the learner's program. One that may read standard input is given what Node.js has around it. */
export type ProgramFactory = (surroundings?: object) => unknown

/** Whoever gets what arrives at a node: the runtime, or a program that reads lines. */
export type MessageReceiver = {
  receive(message: Message, malformed: string | undefined): void
  /** The reply is undefined as long as the node cannot be asked yet. */
  query(requests: readonly Body[], answer: (index: number, reply: object | undefined) => void): void
}

/** A compiled module, and the realm's own means of making an instance of it, which no program finds by name. */
export type WasmContext = {
  WebAssembly: { Instance: new (module: object, imports: object) => object }
  module: object
  /** Something that runs the module, and that an earlier life has left or that is made now. */
  acquireMachine(make: () => object): object
}

/** Made for one life of a node, runs a program that may read standard input. */
export type NodeJsModule = {
  run(
    program: ProgramFactory,
    port: NodePort,
    runtime: NodeRuntime,
    wasm: WasmContext | undefined,
  ): LoadedProgram
}

/** The node, if its program reads lines; or else what it exports, as other programs do. */
export type LoadedProgram =
  | { kind: 'reads'; receiver: MessageReceiver }
  | { kind: 'exports'; exported: unknown }

/** What the host holds of one life of a node in a realm. It hands over JSON of its own, which the realm only reads. */
export type RealmInstance = {
  /** Returns what is wrong with what the program exports, if anything. */
  start(program: ProgramFactory, nodeJs?: () => NodeJsModule, module?: object): string | undefined
  receive(message: Message, malformed: string | undefined): void
  fireTimer(timer: number): void
  query(requests: readonly Body[], answer: (index: number, reply: Body | string | undefined) => void): void
  captureStack(): string
}

/** A realm that is ready for lives of nodes. */
export type RealmModule = {
  boot(bridge: HostBridge): RealmInstance
  /** Lets go of all lives, and of what they held. */
  reset(): void
  getHiddenIntrinsics(): object[]
  reportBuffers(report: (bytes: number, stack: string) => void): void
  /** Whether a promise is of this realm. */
  ownsPromise(promise: object): boolean
  /** What a promise was rejected with, in words. */
  describeRejection(reason: unknown): { error: string; stack: string }
}
