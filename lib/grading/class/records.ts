import { z } from 'zod'
import { reportSchema, taskNumberSchema } from '../report/report-schema.ts'
import { skipReasons } from './skipped.ts'

const outcomeSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('graded'),
    /** Cache key: a hash of the submitted files, the seed, the isolation and the workbench version. */
    program: z.string(),
    report: reportSchema,
    /** HTML for the learner's page. */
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

/** Describes the run that wrote a report folder. */
export const manifestSchema = z.object({
  format: z.literal('gossip-workbench-class/1'),
  version: z.string(),
  sectionFormat: z.int(),
  seed: z.int(),
  isolation: z.enum(['bubblewrap', 'processes']),
  tasks: z.array(taskNumberSchema).min(1),
  learners: z.array(z.string().min(1)),
  /** Every file, with the reason to report if no record lists it as an input. */
  files: z.array(z.object({ path: z.string(), reason: z.enum(skipReasons), learner: z.string().optional() })),
  /** The SHA-256 of each record, by file name. Absent until the run finishes. */
  checksums: z.record(z.string(), z.string()).optional(),
})

/** The result for one learner and task. */
export type ClassRecord = z.infer<typeof recordSchema>
export type ClassOutcome = ClassRecord['outcome']
export type RecordKey = Pick<ClassRecord, 'learner' | 'task'>
export type ClassManifest = z.infer<typeof manifestSchema>
