import type { Port } from '../../node/port.ts'
import type { Runtime } from '../../node/runtime.ts'
import type { Maker } from '../../protocol/json-copy.ts'
import type { Body, Message } from '../../protocol/message.ts'

/**
 * The host's functions as a realm sees them. They take primitives and the host's own objects, and never one of the
 * program's: to read it may call the program, and would hand it what the host calls with. Nor may they get into the
 * program's hands, for a host function leads to the host's globals. What they throw is caught at the border.
 */
export type Bridge = {
  id: string
  nodeIds: string[]
  messageBytes: number
  /** See `Port`. */
  skipsStacks: boolean
  /** Makes the host's objects that a body is copied into. */
  maker: Maker
  /** Returns what is wrong with the message, if anything. */
  send(
    dest: string,
    body: Body,
    size: number,
    msgId: number | undefined,
    inReplyTo: number | undefined,
  ): string | undefined
  tooLarge(): string | undefined
  setTimer(timer: number, ms: number): string | undefined
  clearTimer(timer: number): void
  now(): number
  uptime(): number
  random(): number
  log(text: string): string | undefined
  fail(during: string, error: string, stack: string): void
  refuse(reason: 'filter' | 'unhandled'): void
}

/** Evaluates the learner's program. One that may read standard input is given what Node.js has around it. */
export type Program = (surroundings?: object) => unknown

/** Whoever gets what arrives at a node: the runtime, or a program that reads lines. */
export type Speaker = {
  receive(message: Message, malformed: string | undefined): void
  /** The reply is undefined as long as the node cannot be asked yet. */
  ask(requests: readonly Body[], answer: (index: number, reply: object | undefined) => void): void
}

/** A compiled module, and the realm's own means of making an instance of it, which no program finds by name. */
export type Wasm = {
  WebAssembly: { Instance: new (module: object, imports: object) => object }
  module: object
  /** Something that runs the module, and that an earlier life has left or that is made now. */
  machine(make: () => object): object
}

/** Made for one life of a node, runs a program that may read standard input. */
export type NodeJsModule = {
  run(program: Program, port: Port, runtime: Runtime, wasm: Wasm | undefined): Ran
}

/** The node, if its program reads lines; or else what it exports, as other programs do. */
export type Ran = { kind: 'reads'; speaker: Speaker } | { kind: 'exports'; exported: unknown }

/** What the host holds of one life of a node in a realm. It hands over JSON of its own, which the realm only reads. */
export type Inside = {
  /** Returns what is wrong with what the program exports, if anything. */
  start(program: Program, nodeJs?: () => NodeJsModule, module?: object): string | undefined
  receive(message: Message, malformed: string | undefined): void
  fire(timer: number): void
  ask(requests: readonly Body[], answer: (index: number, reply: Body | string | undefined) => void): void
  here(): string
}

/** A realm that is ready for lives of nodes. */
export type RealmModule = {
  boot(bridge: Bridge): Inside
  /** Lets go of all lives, and of what they held. */
  leave(): void
  hiddenThings(): object[]
  reportBuffers(report: (bytes: number, stack: string) => void): void
  /** Whether a promise is of this realm. */
  owns(promise: object): boolean
  /** What a promise was rejected with, in words. */
  describe(reason: unknown): { error: string; stack: string }
}
