import type { Body } from '../../simulator/protocol/message.ts'
import type { Topology } from '../../simulator/trace/plan.ts'
import type { PictureKind, Rule } from '../checks/finding.ts'

/** A puzzle in the playground: the learner injects faults until a program shows a symptom. */
export type Challenge = {
  /** Unique in the course. It names the challenge on the command line, in saved plans and in the journal. */
  slug: string
  /** A few words for the list of challenges. */
  title: string
  /** A program in the task's solutions folder, such as "mistakes/no-dedup.ts". Without it, the learner's own runs. */
  program?: string
  /** One sentence that names the symptom, and doesn't say how to produce it. */
  goal: string
  /** What the learner needs to know about the setup, and can't see. It's shown until the first action. */
  note?: string
  /** A cluster size, or the topology of a task that has one. Up to seven nodes fit an 80×24 window. */
  cluster: number | Topology
  /** Requests that every node gets at the start. */
  setup?: Body[]
  /** The requests that the learner may send, any number of times. Required fields that are left out get fresh values. */
  requests: Body[]
  /** How many faults of each kind the learner may inject. Each is one move. */
  faults: Partial<Record<MoveKind, number>>
  /** How long the cluster gets to recover after the last action, in simulated ms. Defaults to 10 s. */
  recoveryMs?: number
  /** An ordinary rule: the learner wins if it fails. It can yield `notMet` to say what an attack lacks. */
  evaluate: Rule
  /** How a win is drawn. Defaults to a sequence. */
  picture?: PictureKind
  hint: string
  /** Why the symptom appears, which must be true of every way to win. It names a fix only if there are no `fixes`. */
  lesson: string
  /** For a real kind of outage, something to read. */
  source?: { title: string; url: string }
  /**
   * The attacks that the search tries, in order. They may have more actions than they need, because a winner is shrunk.
   * They set the par and prove that a win is possible, so cover the trees and timers that a learner might choose.
   */
  attacks(nodes: string[]): Attack[]
  /**
   * How to fix `program`, shown on request after a win. Each fix has a program in the task's solutions folder that follows
   * its advice. That program must pass the task, and survive the attacks.
   */
  fixes?: { advice: string; program: string }[]
}

/** A crashed node stays down, while a restarted one comes back empty. Healing and starting a node again are free. */
export type MoveKind = 'crash' | 'restart' | 'partition' | 'drop' | 'skew'

export type Attack = AttackAction[]

export type AttackAction =
  /** `request` is one of the challenge's requests. */
  | { kind: 'send'; node: string; request: Body }
  | { kind: 'wait'; ms: number }
  | { kind: 'crash' | 'restart'; node: string }
  /** Cuts `side` off from the other nodes. */
  | { kind: 'partition'; side: string[] }
  | { kind: 'heal' }
  | { kind: 'skew'; node: string; ms: number }
  /** Waits for the next message that would give `to`, or else any node, a new value, and drops it. */
  | { kind: 'drop'; to: string | undefined }
