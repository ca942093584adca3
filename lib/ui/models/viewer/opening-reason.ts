import type { CodeLine } from '../../../runtime/program/code-recording.ts'

/** Why the Code tab opened on an event. Each is a fact about the run, and none claims that the event has the bug. */
export type OpeningReason =
  /** See `CodeFinding`. */
  | { kind: 'finding' }
  /** `step` is the index of the explanation's step that cites the event. */
  | { kind: 'cited'; step: number }
  | { kind: 'changed'; variable: string }
  /** The node's first change that mentions the selected value, or its latest one by the clock. */
  | { kind: 'first-mention' | 'latest-mention'; variable: string }
  /** The part of `variable` at `path` lost the selected value, or got another in its place. */
  | { kind: 'removed' | 'overwritten'; variable: string; path: string[] }
  /** The event canceled a timer that never fired, and that the node set at `setAt` while it handled the selected value. */
  | { kind: 'canceled-timer'; setAt: number; line: CodeLine | undefined }
  /** After this change, the node sent nothing to `peer` until at least `until`, in simulated ms. */
  | { kind: 'went-silent'; variable: string; peer: string; until: number }
  /** The node had the selected value and `peer` didn't, but the message that `line` sent there doesn't contain it. */
  | { kind: 'omitted'; variable: string; peer: string; line: CodeLine | undefined }
  /** The message carried the selected value, and none of its handler's changes mention the value. */
  | { kind: 'ignored' }
  /** The event brought the node a write to `key`, before the reply that failed the check. */
  | { kind: 'write-arrived'; key: string }
  /** The last change to `variable` before the node put it in a reply. Times are in simulated ms. */
  | { kind: 'reply-source'; variable: string; repliedAt: number }
  /** Restores what a part of `variable` held before a client's request changed it. */
  | { kind: 'undone'; variable: string; changedAt: number }
  | { kind: 'last-active' }
