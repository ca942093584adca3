// The definition of a report. Loading zod is slow, so code that doesn't read a saved report uses the types in report.ts.

import { z } from 'zod'
import { languages } from '../common/language.ts'
import { schemaFor } from '../common/schema-for.ts'
import { maxStars } from '../course/workspace/journal.ts'
import { pictureKinds } from '../rules/checks/finding.ts'
import { otherRuntimes } from '../runtime/program/other-runtimes.ts'
import type { DataRace } from '../simulator/trace/event.ts'
import type { RunSize } from '../simulator/trace/plan.ts'
import { explanationSchema, slipSchema, tallySchema, unusualDataSchema } from './explanation.ts'
import { debrief, originalExercise, step } from './rule-schemas.ts'
import { count, duration, string, strings, taskNumberSchema, time, value } from './schema-fields.ts'

const run = { scenario: string, seed: count }
const runSize = schemaFor<RunSize>()(
  z.object({ nodes: count, requests: count, faults: count, messages: count }),
)

const check = z.object({
  id: string,
  name: string,
  status: z.enum(['passed', 'failed', 'skipped']),
  /** False for a star, which never fails the task. */
  required: z.boolean(),
  /** Set on a skipped check that never applies to this kind of program, and so doesn't prevent a pass. */
  notApplicable: z.literal(true).optional(),
  /** Set on a skipped check if all of its runs finished, but none gave it anything to judge. That doesn't prevent a pass. */
  nothingToJudge: z.literal(true).optional(),
  /** Set on a skipped check that held in some runs, but didn't get to judge them all. */
  heldSoFar: z.literal(true).optional(),
  /** The rule that a failed check enforces, quoted from the task description. */
  rule: string.optional(),
  message: string,
  /** Set on the failed check that the report leads with: the earliest violation in its run. */
  isLeading: z.literal(true).optional(),
  /** From a failed check's `Violation`. */
  reason: string.optional(),
  value: value.optional(),
  nodes: z.array(string).optional(),
  replyField: string.optional(),
  winners: z.array(value).optional(),
  isUndecided: z.boolean().optional(),
  steps: z.array(step).optional(),
  /** From a failed check's definition. */
  picture: z.enum(pictureKinds).optional(),
  /** The messages that `message` counts, if its picture is a tally. */
  tally: tallySchema.optional(),
  /** Set if the failed check is a traffic rule. A rule that counts something has both numbers. */
  traffic: z.object({ measured: z.number().optional(), limit: z.number().optional() }).optional(),
  /** The smallest failing run. */
  scenario: string.optional(),
  /** Set if the run was generated. */
  shape: string.optional(),
  seed: count.optional(),
  /** The run's size before shrinking, if it was shrunk. */
  shrunkFrom: runSize.optional(),
  /** Set if a limit run failed. Durations are in seconds. */
  threshold: z.object({ quantity: string, failsWith: count, passesWith: count.optional() }).optional(),
  size: runSize.optional(),
  /** The ID to pass to `workbench replay`. */
  replay: string.optional(),
  /** When the run first broke the rule, in simulated ms. */
  at: time.optional(),
})

const diagnosis = z.object({
  slug: string,
  title: string,
  /** What was observed, and the trace events that show it. */
  evidence: string,
  eventIds: z.array(count).optional(),
  cause: string,
  fix: string,
  /** Set if reruns traced the failure to one key or value. `evidence` says the same in words. */
  unusualData: unusualDataSchema.optional(),
  /** The ID of the failed check that it explains. Absent if it explains a fatal error. */
  check: string.optional(),
  /** The run of that failure. */
  ...run,
  size: runSize,
})

const uninjectedFaults = z.array(z.enum(['pause', 'clock-skew', 'crash-after-sending']))

const dataRace = schemaFor<DataRace>()(
  z.object({
    node: string,
    accesses: z.array(
      z.object({
        kind: z.enum(['read', 'write']),
        file: string,
        line: count,
        code: string.optional(),
        callee: string.optional(),
        libraryFunction: string.optional(),
      }),
    ),
  }),
)

/** Every renderer can handle a report that this accepts. It doesn't limit the length of strings or arrays. */
export const reportSchema = z.object({
  /** Task number, such as "1.1". */
  task: taskNumberSchema,
  slug: string,
  /** Absolute path of the graded file. */
  file: string.regex(/^[^\0]*$/),
  /** Detects whether the program has changed since it was graded; see `hashBundle`. */
  programHash: string,
  verdict: z.enum([
    'passed',
    'violated',
    'build-error',
    'threw',
    'stuck',
    'out-of-memory',
    'budget-exceeded',
    /** No required check failed, but a run was too heavy to finish. See also `isDisturbed`. */
    'inconclusive',
  ]),
  /** The build error or fatal error, with its location, or the limit that left no verdict. Empty for "passed" and "violated". */
  fatalError: string,
  /** The error's line number in `file`, the code on that line, and a code frame around it. */
  line: count.optional(),
  sourceLine: string.optional(),
  frame: string.optional(),
  /** The run with the fatal error. `circumstances` comes from `describeExitContext`. */
  endedIn: z.object({ ...run, replay: string.optional(), circumstances: strings }).optional(),
  /** The message field that grew until a limit left no verdict. `writes` counts the clients' writes to all nodes. */
  growth: z
    .object({
      type: string,
      field: string,
      samples: z.array(z.object({ at: time, writes: count, entries: count, bytes: count })),
      /** The last sample's most repeated entries, abbreviated. */
      examples: z.array(z.object({ text: string, copies: count })),
    })
    .optional(),
  /** Set if the fatal error is a data race. */
  dataRace: dataRace.optional(),
  /** Set if the fatal error is a message storm, as it is in real time. A simulated storm fails a check instead. */
  isStorm: z.literal(true).optional(),
  /** Set if there's no verdict because the workbench's own reads changed the program's timing. */
  isDisturbed: z.literal(true).optional(),
  /** Set if there's no verdict because a goroutine never blocked, and the simulator can't preempt one. */
  isGoLoop: z.literal(true).optional(),
  /** Set if the fatal error is a limit of the sandbox, so that the program may be correct. */
  isUnsupported: z.literal(true).optional(),
  /** The runtime that has the missing feature, unless it's Node.js. */
  needsRuntime: z.enum(otherRuntimes).optional(),
  stars: count.max(maxStars),
  /** Set if only one run was graded, so that a pass says nothing about the task. */
  isReplay: z.literal(true).optional(),
  /** Set if the file is the unedited stub, so that its failures mean only that the task isn't started. */
  isStub: z.literal(true).optional(),
  /** Set for a stub if the learner has passed the task in another language, with this Go file or `--bin` command. */
  passedWith: z.string().optional(),
  /** The program's language. Set only in a workspace that has both. */
  language: z.enum(languages).optional(),
  /** 0 if timing was omitted to keep the report reproducible. */
  durationMs: duration,
  /** Set for real-time grading: how many of the task's scenarios ran. These runs can't be replayed. */
  realTime: z
    .object({
      scenarios: count,
      of: count,
      uninjectedFaults,
      /** The handwritten scenarios, limit runs and generated runs that need the simulator. */
      omitted: z
        .object({ titles: z.array(z.string()), limits: z.array(z.string()), generatedRuns: count })
        .optional(),
    })
    .optional(),
  /** In declaration order. */
  checks: z.array(check),
  /** Explains the uncaught error, or else the leading check. */
  explanation: explanationSchema.optional(),
  /** At most one: the likely cause of the fatal error or, without one, of the leading check. */
  mistakes: z.array(diagnosis),
  /** A wrong name in the run of that failure. */
  slip: slipSchema.optional(),
  /** Set if a stdin/stdout node fails a task that is based on a Maelstrom exercise. */
  originalExercise: originalExercise.optional(),
  /** Set if only traffic rules failed. `isCorrect` means that every other required check held in every run that a pass takes. */
  overBudget: z
    .object({
      isCorrect: z.boolean(),
      /** Set if only latency limits failed, so that sending less wouldn't help. */
      isOnlySlow: z.literal(true).optional(),
    })
    .optional(),
  /** Observations that don't affect the verdict. */
  notes: z
    .array(
      z.object({
        id: z.enum([
          'shared-globals',
          'missing-service',
          'endless-retries',
          'reply-loop',
          'stopped-run',
          'skipped-runs',
          'unfair-runs',
          'fewer-runs',
          'unreached-limits',
          'stack-trace',
          'no-race',
          'races-unchecked',
        ]),
        message: string,
      }),
    )
    .optional(),
  metrics: z.record(string, z.number()),
  /** The run that `metrics` describes. */
  measured: z.object(run).partial({ seed: true }).optional(),
  /** Set after a pass, if the caller asked for one. */
  debrief: debrief.optional(),
})
