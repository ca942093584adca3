import type { Body } from '../../../simulator/protocol/message.ts'

/** Idle nodes are polled too, because their timers can change their state. */
export const idlePollMs = 250
/** Short enough to attribute a change to a message that arrived during the pause. */
const maxPauseMs = 100

type PolledNode = {
  skipsIdlePolls: boolean
  now(): number
  read(requests: readonly Body[], onReply: (index: number, body: object) => void): void
  /** Runs the task inside the simulation, which then calls `pollIfDue`. */
  after(ms: number, task: () => void): NodeJS.Timeout
}

/** Decides when to read a process's state. Its messages wait during a poll, so polling pauses if one is overdue. */
export class StatePoller {
  /** From the last complete poll. */
  replies: Body[] = []
  /** Undefined unless a poll is in flight. */
  startedAt: number | undefined
  isPaused = false
  readonly #node: PolledNode
  readonly #durations: number[] = []
  #pollsDue = 1
  #timer: NodeJS.Timeout | undefined
  #inbox: 'empty' | 'waiting' | 'overdue' = 'empty'
  /** The number of consecutive polls that have kept a message waiting. */
  #streak = 0
  #maxStreak = 1

  constructor(node: PolledNode) {
    this.#node = node
  }

  get pollCount(): number {
    return this.#durations.length
  }

  get isUpToDate(): boolean {
    return this.#pollsDue === 0 && this.startedAt === undefined
  }

  /** The median, which leaves out polls that waited for a slow handler. */
  get typicalMs(): number {
    const sorted = this.#durations.toSorted((a, b) => a - b)
    return sorted[Math.floor((sorted.length - 1) / 2)] ?? 0
  }

  /** Estimates the longest delay that polls caused. */
  get maxDelayMs(): number {
    return this.#maxStreak * this.typicalMs
  }

  request(polls: number): void {
    this.#pollsDue = Math.max(this.#pollsDue, polls)
  }

  /** Reports that the poll in flight is holding up a message. */
  reportInbox(state: 'waiting' | 'overdue'): void {
    this.#inbox = state
  }

  pollIfDue(requests: readonly Body[], onComplete: () => void): void {
    if (this.startedAt !== undefined || this.#pollsDue === 0 || this.isPaused) return
    const startedAt = this.#node.now()
    this.startedAt = startedAt
    this.#pollsDue--
    this.stop()
    const replies: Body[] = []
    let missing = requests.length
    this.#node.read(requests, (index, body) => {
      replies[index] = body as Body
      if (--missing > 0) return
      this.replies = replies
      this.#finishPoll(this.#node.now() - startedAt)
      onComplete()
    })
  }

  stop(): void {
    clearTimeout(this.#timer)
  }

  #finishPoll(durationMs: number): void {
    this.startedAt = undefined
    this.#durations.push(durationMs)
    this.#maxStreak = Math.max(this.#maxStreak, this.#streak + 1)
    this.#streak = this.#inbox === 'waiting' ? this.#streak + 1 : 0
    this.isPaused = this.#inbox === 'overdue'
    this.#inbox = 'empty'
    if (this.#node.skipsIdlePolls && !this.isPaused) return
    // The node gets back the time that the poll took.
    this.#timer = this.#node.after(this.isPaused ? Math.min(durationMs, maxPauseMs) : idlePollMs, () => {
      this.isPaused = false
      this.request(1)
    })
  }
}
