import type { Body, Value } from '../../../simulator/protocol/message.ts'

/** Why a value didn't get from a sender to a receiver. Times are in simulated ms. */
export type StallPattern =
  /** The sender discarded the value. */
  | { kind: 'dropped-value'; at: number }
  /** The value arrived while the sender awaited a reply, and no such value was ever sent. */
  | { kind: 'arrived-during-rpc'; requestType: string; requestedAt: number; repliedAt: number }
  /** Starting at `at`, every batch carried the same other values. */
  | { kind: 'repeated-batch'; at: number; messages: number; values: Value[] }
  /** Starting at `at`, every batch carried only `values` of the sender's `knownCount` values. */
  | { kind: 'sliding-window'; at: number; messages: number; values: number; knownCount: number }
  /** The sender gossiped the value at these times and then stopped. */
  | { kind: 'round-limit'; times: number[] }
  /** A TTL or hop counter reached its limit. */
  | { kind: 'hop-limit'; field: string; counts: number[] }
  /** The sender had stopped gossiping before the value arrived. */
  | { kind: 'stopped-sending'; at: number; type: string; values: number; sendsReplies: boolean }
  /** The sender never gossiped to the receiver. */
  | {
      kind: 'skipped-peer'
      messages: number
      dests: string[]
      sendsReplies: boolean
      position: PeerPosition | undefined
    }
  /** The next batch carried other values but not this one. */
  | { kind: 'skipped-value'; at: number; type: string; values: number; newerValue: Value | undefined }
  /** The receiver pulled, but the replies omitted the value. The bodies are from the last pull. */
  | { kind: 'failed-pull'; times: number; requestBody: Body; replyBody: Body }

/** A position in a node's peer list. */
export type PeerPosition = 'first' | 'last'
