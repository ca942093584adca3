import type { BlameMark } from '../../report/blame.ts'
import type { ExplainedEvent } from '../../report/explanation.ts'
import type { Body, Json } from '../../simulator/protocol/message.ts'
import type { PartitionLinks } from '../../simulator/trace/event.ts'
import type { Latency } from '../../simulator/trace/plan.ts'
import type { ReplicaSpec } from '../../simulator/trace/replica-spec.ts'
import type { HistorySubject } from './subject.ts'

/** A run as one table, with a column for each node. Time runs down, and each row says what happened. */
export type History = {
  nodes: string[]
  model: ReplicaSpec['kind']
  /** A run with one value needs only a symbol or a count of copies in a cell. One with many can only count its entries. */
  cellKind: 'symbol' | 'copies' | 'entries' | 'size'
  /** Set if a row gathers the events of this many ms. */
  stepMs?: number | undefined
  /** Set if a row can gather one change on several nodes, at different times. */
  hasMergedRows?: boolean
  /** Set if the history must say that it has only some of the messages. */
  omitsMessages?: boolean
  /** Set if an entry's `version` is its writer's clock in seconds, because reads don't return the deciding timestamp. */
  hasClocks?: boolean
  /** Set for a playground, where a cell's errors are only differences, and get no cross. */
  isUngraded?: boolean
  /** Set if a key can have several versions, so that a message's items may be keys or versions. */
  hasSiblings?: boolean
  /** Set if the cells show more than one of a store's keys. */
  hasSeveralKeys?: boolean
  /** Set if the history must say what it follows. An example's setup says that itself. */
  subject?: HistorySubject | undefined
  /** How many writes have no row, because they aren't about the subject. */
  omittedWrites?: number
  rows: HistoryRow[]
}

export type HistoryRow = {
  /** Simulated ms. The cells show the state just after the row's last event. */
  at: number
  /** The trace event that the row is about. A row that only shows a state or a total has none. */
  eventId?: number | undefined
  events: HistoryEvent[]
  cells: HistoryCell[]
  /** The nodes that a partition separates from the previous column's node. */
  cutBefore: string[]
  /** The rows that were left out just before this one. With `isRepeat`, each had the same events as an earlier row. */
  omitted?: { count: number; isRepeat: boolean }
  violation?: Violation
  /** Set on the row of the event that the failure's explanation points at. */
  isBlamed?: boolean
}

/** The run goes wrong at the simulated time `at`. Without a failed check's `rule`, only the cells' errors say how. */
export type Violation = { at: number; rule?: string | undefined }

export type HistoryCell = NodeState & { errors: CellError[] }

/** One way in which a node breaks the task's rules. A failed run has only `blamed`, and the others come from the replica model. */
export type CellError =
  | { kind: 'lacks' | 'lost' | 'extra' | 'late'; entry: HistoryEntry }
  | { kind: 'total'; expected: string }
  | { kind: 'member'; member: string; isAlive: boolean }
  | { kind: 'diverged' }
  /** `entries` are those that the node shouldn't have, or lacks. */
  | { kind: 'blamed'; mark: BlameMark; entries: HistoryEntry[] }

export type NodeState = {
  isDown: boolean
  /** Set if the last read failed, so that `entries` are out of date. */
  isUnreadable?: boolean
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

/** `version` is the timestamp or version vector that a read returned with a store's entry, or a member's incarnation. */
export type HistoryEntry = { id: number | string; value: Json; key?: string; version?: Json | undefined }

export type HistoryEvent =
  /** `quoted` is the part of the reply that an example is about. Other runs get the whole `reply`, their `key` and, with `hasClocks`, the node's `clock`. */
  | {
      kind: 'request'
      client: string
      node: string
      body: Body
      outcome: RequestOutcome
      quoted?: Json | undefined
      key?: Json | undefined
      reply?: Body | undefined
      clock?: number | undefined
    }
  /** `from` is the peer whose message caused the change, and `via` is that message's type. */
  | {
      kind: 'change'
      node: string
      gained: HistoryEntry[]
      dropped: HistoryEntry[]
      isReturn: boolean
      /** A read lists the gained entries twice. */
      isRepeat: boolean
      keepsOthers: boolean
      from: string | undefined
      /** Whether that peer has ever had the gained entries. If not, they didn't come from it. */
      isPassedOn: boolean
      via: string | undefined
    }
  /** Only a message that was picked can have a `failure`. For the others, see `drop`. */
  | {
      kind: 'send'
      from: string
      to: string
      body: Body
      values: Json[]
      isReply: boolean
      failure: SendFailure | undefined
      /** Whether the two nodes have the same values, if the example asks. */
      setsMatch?: boolean | undefined
    }
  /** A message with values that its receiver lacked was dropped. */
  | { kind: 'drop'; from: string; to: string; values: Json[]; failure: SendFailure }
  /** The call that sent a picked message also sent messages of its type to these nodes. */
  | { kind: 'other-sends'; from: string; to: string[]; type: string }
  /** A picked message arrived, and changed no cell. */
  | { kind: 'arrival'; from: string; to: string; type: string }
  /** The node's entries stayed, but their versions changed. */
  | { kind: 'restamp'; node: string; entries: HistoryEntry[]; from: string | undefined }
  /** An event of a failure's explanation, in its own words. */
  | { kind: 'explained'; event: ExplainedEvent }
  | { kind: 'duplicate' }
  | { kind: 'traffic'; messages: number }
  | { kind: 'partition'; links: PartitionLinks }
  | { kind: 'heal'; isLast: boolean }
  | { kind: 'crash' | 'restart' | 'pause' | 'resume'; node: string }
  /** `skew` is a clock's offset at the start, and `clock` is a later jump. */
  | { kind: 'skew' | 'clock'; node: string; ms: number }
  | { kind: 'loss'; probability: number }
  | { kind: 'latency'; latency: Latency }
  | { kind: 'drop-message' | 'duplicate-message'; message: string }

/** Why a message never arrived. */
export type SendFailure = 'lost' | 'too-large' | 'discarded' | 'timed-out' | 'no-such-node'

/** `no-change` is a write after which the node's reads stayed the same. */
export type RequestOutcome = 'ok' | 'no-change' | 'error' | 'no-reply' | 'pending'
