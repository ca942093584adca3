import type { Body, Value } from '../../../simulator/protocol/message.ts'

/** How a value stopped, as far as the trace proves it. All times are simulated milliseconds. */
export type StallPattern =
  /** The node itself no longer showed it from then on. */
  | { kind: 'forgot'; at: number }
  /** It came while `from` awaited an answer of `to`, and what came so was never sent. */
  | { kind: 'came-while-waiting'; request: string; requestedAt: number; repliedAt: number }
  /** All messages from a time on held the same values, and not this one. */
  | { kind: 'same-values'; from: number; messages: number; values: Value[] }
  /** All messages from a time on held this many values, though the node knew more, and not this one. */
  | { kind: 'full-lists'; from: number; messages: number; values: number; known: number }
  /** It was sent at these times, and then no more. */
  | { kind: 'few-rounds'; times: number[] }
  /** A field of the messages that brought it counted the hops. */
  | { kind: 'counted-hops'; field: string; counts: number[] }
  /** The node had sent its last message before the value came. */
  | { kind: 'fell-silent'; at: number; type: string; values: number; sendsReplies: boolean }
  /** The node never sends the other one anything. */
  | {
      kind: 'left-out'
      messages: number
      dests: string[]
      sendsReplies: boolean
      position: PeerPosition | undefined
    }
  /** Other values left in the next message, and this one was left behind. */
  | { kind: 'passed-over'; at: number; type: string; values: number; newer: Value | undefined }
  /** `to` asked for values this often, last by this question, and the answers came without it. */
  | { kind: 'asked-in-vain'; times: number; requestBody: Body; replyBody: Body }

/** Where somebody stands in the list of those that a node can send to. */
export type PeerPosition = 'first' | 'last'
