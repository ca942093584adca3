/**
 * One node in the cluster.
 *
 * Your file's default export is a setup function that registers message handlers and timers. The workbench
 * calls it once per node, and starts delivering messages when it returns. A node that crashes loses all its
 * state, and the function runs again when the node restarts. Don't assume that nodes' timers are in phase, or that they aren't.
 *
 * ```ts
 * import type { Node } from 'gossip-workbench'
 *
 * export default function (node: Node<'0.1'>) {
 *   node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo }))
 * }
 * ```
 *
 * With a task number, as in `Node<'0.1'>`, your editor checks that task's requests and replies. To have it check
 * your own messages too, add {@link MessageTypes}. Other messages aren't checked, and plain `Node` checks none.
 * Type errors never affect grading.
 *
 * Nodes share no memory: each has its own module variables and `globalThis`, and messages are copied. They
 * communicate only through messages, which the network may delay, drop, duplicate or reorder.
 *
 * Time is simulated and randomness is seeded, so the same seed always produces the same run. You can use
 * `setTimeout`, `setInterval`, `Date`, `performance.now`, `Math.random`, `crypto.randomUUID`, `queueMicrotask`
 * and promises as usual. There is no file system, and no network access except `send` and `rpc`.
 */
export interface Node<
  Task extends keyof TaskMessages | (string & {}) = Untyped,
  Own extends MessageTypes<Own> = Untyped,
> {
  /** This node's ID, such as `"n1"`. */
  readonly id: string

  /** The IDs of all nodes, including this one. The order is the same on every node, but may not be sorted. */
  readonly nodeIds: readonly string[]

  /** The IDs of all other nodes, whether or not they are neighbors in the topology. */
  readonly peers: readonly string[]

  /**
   * Registers the handler for a message type, replacing any previous one. The handler may be async. It
   * receives the body and the full message, whose `src` is the sender.
   *
   * ```ts
   * node.on('greet', ({ text }, { src }) => ({ type: 'greet_ok', text: `${text}, ${src}` }))
   * ```
   *
   * - Return a body to reply, or nothing to send no reply. Messages sent with `send` don't expect a reply, so
   *   the return value is ignored for them.
   * - Throw `node.error(code, text)` to reply with an error. If an awaited `rpc` fails and you don't catch the
   *   error, it becomes the reply too. Any other exception ends the run.
   *
   * The workbench replies with error 10 if a request has no handler, and with error 12 if a client's request
   * has a missing field or a field of the wrong type.
   */
  on<Type extends TypeName<Task, Own>, const Returned extends HandlerResult<AnyReply<Task, Own, Type>>>(
    type: Type,
    handler: Handler<Task, Own, Type, Returned>,
  ): void

  /**
   * Replies to a request explicitly, for example before starting slow work or later from a timer. `message` is
   * the handler's second argument. Only the first reply to a request is sent.
   *
   * ```ts
   * node.on('ping', (body, message) => node.reply(message, { type: 'ping_ok' }))
   * ```
   */
  reply<Type extends string>(message: Message, body: OutgoingReply<Task, Own, Type>): void

  /**
   * Sends a fire-and-forget message. You aren't notified if it is lost; use `rpc` if you need a reply.
   *
   * The body is sent as `JSON.stringify` would send it, with `toJSON` and an instance's own fields. This throws
   * if JSON would lose data, as with `NaN`, a `Set`, a `Map`, or a class with private fields or getters. The body
   * is copied immediately, so you can modify it afterward. A body that has `in_reply_to` counts as a reply: it goes to the
   * matching `rpc` call and never to a handler.
   */
  send<Type extends string>(dest: string, body: OutgoingRequest<Task, Own, Type>): void

  /**
   * Sends a request and resolves with the body of the reply. It doesn't retry.
   *
   * Rejects with a {@link NodeError} if the reply is an error, or with code 0 if no reply arrives within
   * `timeoutMs` (default: 1,000). Late replies are ignored. After a timeout, the request may still have taken
   * effect, because the network may have lost only the reply.
   *
   * ```ts
   * const { text } = await node.rpc('n2', { type: 'ping', text: 'hi' }, { timeoutMs: 200 })
   * ```
   */
  rpc<Type extends string>(
    dest: string,
    body: OutgoingRequest<Task, Own, Type>,
    options?: { timeoutMs?: number },
  ): Promise<PeerReply<Task, Own, Type>>

  /** Calls `task` every `ms` milliseconds (minimum 1) until canceled. The first call is after one interval. */
  every(ms: number, task: () => unknown): Timer

  /** Calls `task` once after `ms` milliseconds (minimum 1), unless canceled first. */
  after(ms: number, task: () => unknown): Timer

  /**
   * Drops every incoming message for which `accept` returns false, including replies to your own `rpc` calls.
   * Replaces any previous filter.
   */
  filter(accept: (message: Message) => boolean): void

  /**
   * Returns this node's wall-clock time in milliseconds since the Unix epoch. The start date
   * varies between runs. Clocks may be skewed between nodes and may jump backward.
   */
  now(): number

  /** Returns a number in [0, 1) from this node's seeded random number generator. Same as `Math.random`. */
  random(): number

  /** Writes a line to this node's log, which appears in the report. Same as `console.log`. */
  log(...parts: unknown[]): void

  /**
   * Creates an error that a handler can throw to send an error reply. Maelstrom's codes include 10 not-supported,
   * 11 temporarily-unavailable, 12 malformed-request, 20 key-does-not-exist, 22 precondition-failed.
   */
  error(code: number, text?: string): NodeError
}

/** A message's payload. `type` selects the handler, and the other fields depend on the type. */
export interface Body {
  type: string
  [field: string]: unknown
}

/** A handler's return value: the reply body, or nothing to send no reply. */
// biome-ignore lint/suspicious/noConfusingVoidType: allows handlers with no return statement
export type Reply = Body | undefined | null | void

/** An incoming message. */
export interface Message {
  /** The sender: a node such as `"n2"`, or a client such as `"c1"`. */
  readonly src: string
  /** The recipient, which is this node. */
  readonly dest: string
  readonly body: Untyped
}

/** A handle returned by `node.every` and `node.after`. */
export interface Timer {
  /** Stops the timer. Safe to call more than once. */
  cancel(): void
}

/** An error with a protocol code. `node.error` creates one, and `node.rpc` rejects with one. */
export interface NodeError extends Error {
  /** The Maelstrom error code. 0 means that the request timed out. */
  readonly code: number
}

/**
 * The shape of your own message declarations. For each message type, give the fields of the `request`, the body of
 * the `reply`, or both. For one of the task's types, `request` adds fields and `reply` is the reply to peers.
 *
 * ```ts
 * type PeerMessages = {
 *   gossip: { request: { values: number[] }; reply: { type: 'gossip_ok'; added: number } }
 *   broadcast: { request: { hops?: number } }
 * }
 *
 * export default function (node: Node<'1.3', PeerMessages>) {}
 * ```
 */
export type MessageTypes<Own> = { [Type in keyof Own]: { request?: object; reply?: { type: string } } }

/** This type and the ones after it compute the signatures of `Node`. You don't need to read them. */
// biome-ignore lint/suspicious/noExplicitAny: undeclared messages may have any fields
type Untyped = any
type IsUntyped<T> = 0 extends 1 & T ? true : false
type Get<T, Key, Otherwise> = Key extends keyof T ? T[Key] : Otherwise
type Or<T, Otherwise> = [T] extends [never] ? Otherwise : T
/** Makes hovers and errors show the fields instead of the names of these helpers. */
type Flatten<T> = IsUntyped<T> extends true ? T : { [Field in keyof T]: T[Field] } & {}

type OfTask<Task> = IsUntyped<Task> extends true ? unknown : Get<TaskMessages, Task, unknown>
type OfLearner<Own> = IsUntyped<Own> extends true ? unknown : Own
type Declared<Task, Own> = OfTask<Task> & OfLearner<Own>
/** `string & {}` accepts any string without hiding the declared types from completion. */
type TypeName<Task, Own> = (keyof Declared<Task, Own> & string) | (string & {})
/** Gives plain `Node` simple signatures, which also work in code that is generic over the message type. */
type IfTyped<Task, Own, Typed, Plain> = [keyof Declared<Task, Own>] extends [never] ? Plain : Typed

type RequestBody<Task, Own, Type> = Type extends keyof Declared<Task, Own>
  ? Flatten<{ type: Type; msg_id?: number } & Get<Declared<Task, Own>[Type], 'request', Untyped>>
  : Untyped

type ReplyIn<Messages, Type> = Get<Get<Messages, Type, never>, 'reply', never>
type DeclaredReply<Task, Own, Type> = ReplyIn<OfTask<Task>, Type> | ReplyIn<OfLearner<Own>, Type>
type AnyReply<Task, Own, Type> = Or<DeclaredReply<Task, Own, Type>, Untyped>
type PeerReply<Task, Own, Type> = IfTyped<
  Task,
  Own,
  Or<ReplyIn<OfLearner<Own>, Type>, AnyReply<Task, Own, Type>>,
  Untyped
>

/** Bodies are copied when they are sent, so read-only arrays such as `node.peers` are fine. */
type Outgoing<T> = IsUntyped<T> extends true ? Body : { [Field in keyof T]: AllowReadonly<T[Field]> } & {}
type AllowReadonly<T> = T extends (infer Item)[]
  ? Item[] extends T
    ? readonly AllowReadonly<Item>[]
    : ReadonlyFields<T>
  : T extends object
    ? ReadonlyFields<T>
    : T
type ReadonlyFields<T> = { readonly [Field in keyof T]: AllowReadonly<T[Field]> }
type OutgoingRequest<Task, Own, Type> = IfTyped<
  Task,
  Own,
  { type: Type } & Outgoing<RequestBody<Task, Own, Type>>,
  Body
>
type OutgoingReply<Task, Own, Type> = IfTyped<
  Task,
  Own,
  { type: Type } & Outgoing<
    Or<Extract<DeclaredReply<Task, Own, keyof Declared<Task, Own>>, { type: Type }>, Untyped>
  >,
  Body
>

type Handler<Task, Own, Type, Returned> = IfTyped<
  Task,
  Own,
  ((body: RequestBody<Task, Own, Type>, message: Message) => Returned) &
    RejectFields<ExtraField<Awaited<Returned>, AnyReply<Task, Own, Type>>>,
  (body: Untyped, message: Message) => Reply | Promise<Reply>
>
type HandlerResult<Expected> = MaybePromise<Outgoing<Expected> | ErrorBody | Exclude<Reply, Body>>
type MaybePromise<T> = T | Promise<T>
type ErrorBody = { type: 'error'; code: number; text?: string }

/** TypeScript allows extra fields in a callback's return value, but the grader doesn't. */
type RejectFields<Field> = [Field] extends [never] ? unknown : { unexpectedReplyField: Field }
type ExtraField<Returned, Expected> =
  IsUntyped<Returned | Expected> extends true
    ? never
    : Exclude<FieldName<Exclude<Returned, ErrorBody>>, FieldName<Expected | ErrorBody> | 'in_reply_to'>
type FieldName<T> = T extends object ? keyof T : never

/** The client requests of each task, and their replies. `Node<'1.1'>` selects a task. */
// biome-ignore lint/suspicious/noEmptyInterface: exercises/task-messages.ts adds the tasks
export interface TaskMessages {}
