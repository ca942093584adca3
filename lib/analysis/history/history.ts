import type { Body, Json } from '../../simulator/protocol/message.ts'
import type { ReplicaSpec } from '../../simulator/trace/replica-spec.ts'
import type { Mark } from '../replicas/model.ts'

/** A whole run as one table, with a column for each node. Time runs down, and each row says what happened. */
export type History = {
  nodes: string[]
  model: ReplicaSpec['kind']
  /** A run with one value needs only a symbol or a count of copies in a cell. One with many can only count its entries. */
  cellKind: 'symbol' | 'copies' | 'entries' | 'size'
  /** Set if a row gathers the events of this many ms. */
  stepMs?: number | undefined
  rows: HistoryRow[]
  /** The first rule that the run breaks. */
  violation: string | undefined
}

export type HistoryRow = {
  /** Simulated ms. The cells show the state just after the row's last event. */
  at: number
  events: HistoryEvent[]
  cells: HistoryCell[]
  /** The nodes that a partition separates from the previous column's node. */
  cutBefore: string[]
  /** How many rows were left out just before this one. */
  omittedBefore: number
}

export type HistoryCell = NodeState & { errors: CellError[] }

/** One way in which a node's state breaks the task's rules. */
export type CellError =
  | { kind: 'lacks' | 'lost' | 'extra' | 'late'; value: Json }
  | { kind: 'total'; expected: string }
  | { kind: 'other'; mark: Mark }

export type NodeState = {
  isDown: boolean
  /** What a read returns. */
  entries: HistoryEntry[]
  /** What reads used to return. A trace can't show a tombstone, only that its element is gone. */
  dropped: HistoryEntry[]
  /** Whether a client wrote a value here. */
  isOrigin: boolean
  /** How many messages from peers have brought a value, new or not. */
  copies: number
  /** The peers that a client has told this node to block. */
  blocked: string[]
}

/** `version` is the timestamp or version vector in the reply to the entry's write. */
export type HistoryEntry = { id: number | string; value: Json; version: Json | undefined }

export type HistoryEvent =
  /** `quoted` is the part of the reply that the example is about. */
  | {
      kind: 'request'
      client: string
      node: string
      body: Body
      outcome: RequestOutcome
      quoted: Json | undefined
    }
  /** `from` is the peer whose message caused the change, and `via` is that message's type. */
  | {
      kind: 'change'
      node: string
      gained: Json[]
      dropped: Json[]
      isReturn: boolean
      keepsOthers: boolean
      from: string | undefined
      via: string | undefined
    }
  /** Only a message that the example picked can have a `failure`. For the others, see `drop`. */
  | {
      kind: 'send'
      from: string
      to: string
      body: Body
      values: Json[]
      isReply: boolean
      failure: SendFailure | undefined
    }
  /** A message with values that its receiver lacked was dropped. */
  | { kind: 'drop'; from: string; to: string; values: Json[]; isFiltered: boolean }
  | { kind: 'duplicate' }
  | { kind: 'traffic'; messages: number }
  | { kind: 'partition'; sides: string[][] }
  | { kind: 'heal' }
  | { kind: 'crash' | 'restart'; node: string }
  | { kind: 'violation'; rule: TableRule }

/** Why a message never arrived. */
export type SendFailure = 'lost' | 'too-large' | 'discarded'

/** A failed check, by its name, or the way in which a replica differs from the task's model. */
export type TableRule = { check: string } | { mark: Mark }

/** `no-change` is a write after which the node's reads stayed the same. */
export type RequestOutcome = 'ok' | 'no-change' | 'error' | 'no-reply'
