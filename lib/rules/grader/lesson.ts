import type { Rng } from '../../simulator/random.ts'
import type { PlanDraft, ReplicaRules } from '../../simulator/trace/plan.ts'
import type { ReplicaSpec } from '../../simulator/trace/replica-spec.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'
import type { PictureKind, Rule } from '../checks/finding.ts'
import type { Run } from '../checks/run.ts'

/** The run that a task opens with, in which an earlier design falls short. */
export type Problem = {
  /**
   * The earlier task whose program runs: the learner's if they've passed that task, and otherwise our solution. The plan
   * may send only that task's requests. Without it, `problem.ts` from this task's solutions folder runs.
   */
  task?: string
  /** What should have held, worded like a check's name. */
  name: string
  /** Replaces the example's `setup`, if the two plans differ in a setting. */
  setup?: string
  plan(rng: Rng): PlanDraft
  /** Must fail for our program. */
  evaluate: Rule
  /** Replaces the grader's model, if the earlier program keeps another kind of state. */
  replicas?: ReplicaSpec
  /** As for a check. */
  expects?: ReplicaRules
  picture?: PictureKind
}

/**
 * A small, hand-written run that shows the task's idea. `table` plays it, and compares it with the task's problem, which
 * must be the same run on the earlier design.
 */
export type Example = {
  /** Describes the plan in a sentence or two. It must be true whichever program runs. */
  setup: string
  /** A fact about our solution that the trace can't show. It appears only when our solution runs, on any seed. */
  solutionNote?: string
  plan(): PlanDraft
  /** When a replica that differs from the task's model is marked. */
  expects?: ReplicaRules
  /** The IDs of the grader's checks that also make sense on this plan. The table marks their first violation. */
  checks?: string[]
  table?: TableOptions
  /** The name of the problem's design, such as "Flooding (1.1)". */
  earlierDesign: string
  /** The figures that the table ends with. Each is measured on both designs. */
  metrics: ExampleMetric[]
  /**
   * A Maelstrom node can broadcast or add only integers. If the plan has strings, this gives each a short integer, and
   * rewords the texts that name them.
   */
  withIntegers?: { values: Record<string, number>; setup: string; metrics?: ExampleMetric[] }
}

export type ExampleMetric = { heading: string; measure(run: Run): string }

/** What a table shows besides requests, faults and changes of state. */
export type TableOptions = {
  /** Cells count the copies that each node has received. The plan must have a single value. */
  countsCopies?: true
  /**
   * `types` names the message that changed a node. `values` adds every message that names a value, and `all` adds the
   * others too. `totals` counts the messages of each row, and needs `stepMs`.
   */
  messages?: 'types' | 'values' | 'all' | 'totals'
  /** For each message without values, such as a digest, says whether the two nodes' sets match. */
  comparesSets?: true
  /** Picks the few messages to show, where `messages` would show too many. The setup should say which they are. */
  pickMessages?(run: Run): SentMessage[]
  /** Gathers the events of this many ms into one row. */
  stepMs?: number
  /** In a membership task, the member whose entry the cells show. */
  member?: string
  /** A field to quote from the replies that have it. */
  replyField?: string
}

/** Measures a passing program, to show what the task was about. */
export type DebriefSpec = {
  /** The scenarios whose graded runs `measure` reads. Prefer these to extra runs: they're free, and match the verdict. */
  scenarios?: string[]
  measure(context: DebriefContext): DebriefFindings | Promise<DebriefFindings>
}

/** Runs always finish: if the learner's program crashes in one, the debrief says so instead of showing figures. */
export type DebriefContext = {
  /** The graded runs of a scenario in `DebriefSpec.scenarios`, one for each seed. */
  getGradedRuns(scenario: string): [Run, ...Run[]]
  /** Runs the learner's program. Every extra run starts from the same RNG state, so use `planSeeds` for an average. */
  run(plan: PlanBuilder): Promise<Run>
  /** Runs the program for an earlier task. `label` is "your 2.3" if the learner has passed it, and otherwise "our 2.3". */
  runEarlier(task: string, plan: PlanBuilder): Promise<{ run: Run; label: string }>
  /** Runs `references/<name>.ts` from this task's solutions folder. */
  runReference(name: string, plan: PlanBuilder): Promise<Run>
}

export type PlanBuilder = (rng: Rng) => PlanDraft

/**
 * Every sentence must be true of every passing program, so derive it from the figures. At most 13 lines of 80 columns,
 * plus the two blank lines.
 */
export type DebriefFindings = {
  /** The result: what the learner's program did, in its own numbers, and what that shows. */
  summary: string
  table: DebriefTable
  plot?: DebriefPlot
  /** What the table's rows have in common, in one line, such as "25 nodes, no faults." */
  method?: string
  /**
   * Set it if a figure seems to contradict a passed check. It completes "Your pass stands, because …" on one line, so it has
   * at most 53 characters.
   */
  whyPassStands?: string
  /** What still breaks this design. */
  limitation: string
  /** A demo to suggest. The UI offers its key, and reports give its command. */
  demo?: 'lost-write'
}

/** For runs that differ from the graded ones only in their seeds or load. */
export const ungradedRuns = { whyPassStands: "these are extra runs, which aren't graded" }

/** A string is shown as it is, a `fraction` as a percentage, and null as "never". */
export type DebriefTable = {
  columns: { heading: string; unit?: 'ms' | 'bytes' | 'fraction' }[]
  rows: (number | string | null)[][]
}

/**
 * Plots two of the table's columns, and shades the area under both limits. A row's first cell is its one-letter label.
 * Put the learner's row first, because an earlier point hides a later one.
 */
export type DebriefPlot = { x: PlotAxis; y: PlotAxis }

export type PlotAxis = { column: number; limit: number }

/** What a report shows after a pass. */
export type Debrief = {
  /** `unmeasured` means that the program didn't finish an extra run, or ran in real time. */
  findings: ({ kind: 'measured' } & DebriefFindings) | { kind: 'unmeasured'; reason: string }
  question: string
  /** The slug of the task's first challenge, if it has one. */
  challenge?: string
  /** A `Rematch`, as `--json` prints it. `outcome` is the challenge's own message, and is only displayed. */
  rematch?: { task: string; isBroken: boolean; outcome: string } | undefined
  /** Whether `compare --mine` has a row for this task, and others to compare it with. */
  isComparable: boolean
  /** Whether this task is required, and every other required task has passed too. */
  completesTrack: boolean
  /** The next task that the learner hasn't passed. */
  next?: { number: string; title: string } | undefined
}

/** The tasks that the learner has passed, by number: with the TypeScript file, or with another program, which may be a `file`. */
export type PassedPrograms = ReadonlyMap<string, string | { passedWith: string; file: string | undefined }>
