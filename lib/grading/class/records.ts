import { z } from 'zod'
import { shippedMatchSchema } from '../copies/shipped-match.ts'
import { reportSchema, taskNumberSchema } from '../report/report-schema.ts'
import { skipReasons } from './skipped.ts'

const outcomeSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('graded'),
    /** Cache key: a hash of the submitted files, the seed, the isolation and the workbench version. */
    program: z.string(),
    report: reportSchema,
    match: shippedMatchSchema.optional(),
    /** HTML for the learner's page. It's empty if it was in an older format. */
    section: z.string(),
  }),
  /** missing: not submitted. refused: not gradable. broke: the grading machine failed. These appear in grades.csv. */
  z.object({ kind: z.enum(['missing', 'refused', 'broke']), why: z.string() }),
])

export const recordSchema = z.object({
  learner: z.string().min(1),
  task: taskNumberSchema,
  title: z.string(),
  /** The submitted files that were used, relative to the class folder. */
  inputs: z.array(z.string()).optional(),
  outcome: outcomeSchema,
})

/** Increase this when saved sections no longer fit the page's styles or script, so that they're rendered again. */
export const sectionFormat = 3

const isolationSchema = z.enum(['bubblewrap', 'processes'])

const learnerSchema = z.object({
  /** Unique in the report. */
  name: z.string().min(1),
  account: z.object({ platform: z.enum(['moodle', 'canvas']), id: z.string() }).optional(),
  /** The tasks that have a record. The learner wasn't in the class folder when the others were graded. */
  tasks: z.array(taskNumberSchema),
  /** The tasks whose export marked the learner's submission as late. */
  lateTasks: z.array(taskNumberSchema),
  /** The tasks that were graded from a folder other than their `source`, such as one for late work. */
  addedTasks: z.array(taskNumberSchema).optional(),
})

const taskSchema = z.object({
  task: taskNumberSchema,
  title: z.string(),
  isolation: isolationSchema,
  /** The name of the class folder that the task was first graded from. */
  source: z.string(),
  /** The seed of the task's latest run. */
  seed: z.int().optional(),
  /** The points for a pass, if the teacher set them. */
  points: z.number().min(0).optional(),
})

const shardSchema = z.object({
  part: z.int().min(1),
  of: z.int().min(1).max(9999),
  /** The number of learners in all shards. */
  classSize: z.int(),
  /** A hash of the learners' top-level file names and the rows of `--map`. */
  classHash: z.string(),
  cpuSeconds: z.int().optional(),
})

/** Describes a report folder. `tasks` and `learners` include earlier runs, and the other fields describe the latest. */
export const manifestSchema = z.object({
  format: z.literal('gossip-workbench-class/2'),
  version: z.string(),
  sectionFormat: z.int(),
  seed: z.int(),
  isolation: isolationSchema,
  /** Absent if the folder holds the whole class. */
  shard: shardSchema.refine(({ part, of }) => part <= of).optional(),
  tasks: z.array(taskSchema).min(1),
  learners: z.array(learnerSchema),
  /** The files to report as skipped, unless a record lists them as an input. */
  files: z.array(z.object({ path: z.string(), reason: z.enum(skipReasons), learner: z.string().optional() })),
  /** The SHA-256 of each record, by file name. Absent until the run finishes. */
  checksums: z.record(z.string(), z.string()).optional(),
})

/** The result for one learner and task. */
export type ClassRecord = z.infer<typeof recordSchema>
export type ClassOutcome = ClassRecord['outcome']
export type RecordKey = Pick<ClassRecord, 'learner' | 'task'>
export type ClassLearner = z.infer<typeof learnerSchema>
export type ClassTask = z.infer<typeof taskSchema>
export type ClassManifest = z.infer<typeof manifestSchema>
