/** One call into a node's code, with a selection of the changes that it made to the program's variables. */
export type VariableHistoryEntry = {
  /** In simulated ms. */
  at: number
  node: string
  /** Absent if the trace doesn't show why the code ran. */
  trigger?: HistoryTrigger
  changes: HistoryChange[]
}

export type HistoryTrigger =
  /** `eventId` is the delivery's index in the trace. */
  { kind: 'message'; type: string; from: string; eventId: number } | { kind: 'timer' } | { kind: 'restart' }

export type HistoryChange = VariableEdit & {
  /** The only line that wrote there during the call. `file` is relative to the graded file's folder. */
  source?: { file: string; line: number }
  /** 1 is the most relevant. A view with little room drops the highest ranks, and never part of a rank. */
  rank: number
}

/** `path` is a variable or a part of one, such as `["acked", "n2"]`. Values are for display. */
export type VariableEdit =
  /** `from` is absent if the entry is new, and `to` is absent if it was deleted. */
  | { kind: 'value'; path: string[]; from?: string; to?: string }
  /** A set or an array gained or lost `count` members. `members` has the most relevant ones. */
  | { kind: 'added' | 'removed'; path: string[]; members: string[]; count: number }
