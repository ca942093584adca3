import { z } from 'zod'
import { reportSchema } from '../../../report/report-schema.ts'
import { taskNumberSchema } from '../../../report/schema-fields.ts'
import { shippedMatchSchema } from '../copies/shipped-match.ts'
import { skipReasons } from './skipped.ts'

export const formatPrefix = 'gossip-workbench-class/'
/**
 * Increase this, and extend `upgradeReportFile`, when saved files no longer fit these schemas, or saved sections no
 * longer fit the page's styles or script.
 */
export const formatVersion = 5
export const reportFormat = `${formatPrefix}${formatVersion}` as const

const outcomeSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('graded'),
    report: reportSchema,
    match: shippedMatchSchema.optional(),
    /** HTML for the learner's page. */
    section: z.string(),
  }),
  /**
   * absent: in none of the task's exports. missing: in an export, without a program. refused: not gradable.
   * needs-go: the machine lacks Go or a module. broke: it failed.
   */
  z.object({ kind: z.enum(['absent', 'missing', 'refused', 'needs-go', 'broke']), why: z.string() }),
])

const isolationSchema = z.enum(['bubblewrap', 'processes'])

export const attemptFileName = /^[\d.]+_[0-9a-f]{20}\.json$/

const attemptSchema = z.object({
  /** The `id` of the learner's entry. */
  learner: z.string().min(1),
  task: taskNumberSchema,
  title: z.string(),
  /** The name of the class folder. */
  source: z.string(),
  /** A hash of the program's files; see `identifyFiles`. If there was no program to run, it's the kind of the outcome. */
  filesHash: z.string(),
  /** A hash of all submitted files, or else the same as `filesHash`. */
  submissionHash: z.string(),
  /** The files that a successful build loaded, relative to the submission. */
  loadedFiles: z.array(z.string()).optional(),
  /** The sorted hashes of those files, which identify the program under any name. */
  contentHashes: z.array(z.string()).optional(),
  seed: z.int(),
  /** Set if a practice-seed grade of the same program from another folder still counts. See `replacesPractice`. */
  sparesPractice: z.literal(true).optional(),
  /** Orders the attempts that have the same learner, task and source. */
  revision: z.int(),
  isLate: z.boolean(),
  version: z.string(),
  isolation: isolationSchema,
  /** The submitted files that were used, relative to the class folder. */
  inputs: z.array(z.string()).optional(),
  /** Set if only `--map` caused this attempt. See `getMappedFiles`. */
  mappedFiles: z.string().optional(),
  intake: z
    .object({
      /** Says why a failure may not be the learner's real result. See `withholdZero`. */
      doubt: z.string().optional(),
      /** The hash of the unplaced file that caused a refusal. */
      unplaced: z.string().optional(),
      /** If the task has no program, the hashes of the other tasks' programs and modules. */
      placed: z.array(z.string()).optional(),
    })
    .optional(),
  outcome: outcomeSchema,
})

/** Each file carries its own checksum, so that the attempts of an interrupted run can be verified too. */
export const attemptFileSchema = z.object({
  format: z.literal(reportFormat),
  sha256: z.string(),
  attempt: attemptSchema,
})

const entrySchema = z.object({
  /** Such as "canvas:11". See `identifyLearner`. */
  id: z.string().min(1),
  name: z.string().min(1),
  account: z.object({ platform: z.enum(['moodle', 'canvas']), id: z.string() }).optional(),
  /** The name of the class folder. */
  source: z.string(),
  /** The Classroom assignment that was removed from the start of `name`, or ''. */
  prefix: z.string(),
  /** The tasks that runs on that folder set out to grade. */
  tasks: z.array(taskNumberSchema),
  /** Set if the learner has never had an upload in that folder, so that only `--map` names them. */
  isOnlyMapped: z.literal(true).optional(),
})

const participantSchema = z.object({
  /** The number in `identifier`. */
  id: z.string(),
  /** Such as "Participant 101". */
  identifier: z.string(),
  name: z.string().optional(),
  email: z.string(),
  /** The learner's first group in any download of the worksheet and, if it differs, their latest. */
  groups: z.array(z.string()),
  /** When the grade last changed in Moodle, which won't replace a newer one. */
  modified: z.string(),
})

/** Moodle's grading worksheet for one assignment. */
const worksheetSchema = z.object({
  /** The name of the file that it was first read from. */
  name: z.string(),
  participants: z.array(participantSchema),
  /** The class folders whose group submissions are for this assignment. */
  sources: z.array(z.string()),
  /** "Identifier", "Grade" and "Last modified (grade)" in the site's language, if we found them. */
  headings: z.array(z.string()).optional(),
  maxGrade: z.number().optional(),
})

const taskSchema = z.object({
  task: taskNumberSchema,
  title: z.string(),
  /** The seed of the task's latest run. */
  seed: z.int(),
  /** The points for a pass, if the teacher set them. */
  points: z.number().min(0).optional(),
})

/** The latest `--map` for one task in one class folder. `learner` is an `id`. */
const mapSchema = z.object({
  source: z.string(),
  task: taskNumberSchema,
  /** A learner who is only in the map has a row with an empty `file` for each task that the map gives them no file for. */
  rows: z.array(z.object({ learner: z.string(), file: z.string() })),
  /** The `id` of the learner who uploaded each of the folder's top-level files and folders. */
  owners: z.record(z.string(), z.string()),
})

const shardSchema = z.object({
  part: z.int().min(1),
  of: z.int().min(1).max(9999),
  /** The number of learners in all shards. */
  classSize: z.int(),
  /** A hash of the learners' top-level file names and the rows of `--map`. */
  classHash: z.string(),
  cpuSeconds: z.int().optional(),
  source: z.string(),
  tasks: z.array(taskSchema),
})

/**
 * Describes a report folder.
 * `tasks`, `entries`, `emails`, `worksheets`, `maps` and `attempts` include earlier runs, and the other fields describe the latest.
 */
export const manifestSchema = z.object({
  format: z.literal(reportFormat),
  version: z.string(),
  isolation: isolationSchema,
  /** Absent if the folder holds the whole class. */
  shard: shardSchema.refine(({ part, of }) => part <= of).optional(),
  tasks: z.array(taskSchema).min(1),
  entries: z.array(entrySchema),
  /** The email address for each Moodle `id`, from `--worksheet`. */
  emails: z.record(z.string(), z.string()),
  worksheets: z.array(worksheetSchema).optional(),
  maps: z.array(mapSchema).optional(),
  /** The Classroom assignments that any run named with `--assignment`. */
  assignments: z.array(z.string()).optional(),
  /** The files to report as skipped, unless a record lists them as an input. `learner` is an `id`. */
  files: z.array(z.object({ path: z.string(), reason: z.enum(skipReasons), learner: z.string().optional() })),
  /** The names of each `id`'s attempt files when a run last finished, so that a lost file is noticed. */
  attempts: z.record(z.string(), z.array(z.string().regex(attemptFileName))),
  /** The hashes of the CSV files when a run last finished, apart from the gradebook, so that an edit is noticed. */
  checksums: z.array(z.string()).optional(),
  isFinished: z.boolean(),
  /** Set by the upgrade if gradebook.csv is from 4.0.0 or earlier. The next run clears it. */
  hasEarlierGradebook: z.literal(true).optional(),
})

/** The result of grading one submission for one task. A report never deletes one. */
export type ClassAttempt = z.infer<typeof attemptSchema>
export type AttemptFile = z.infer<typeof attemptFileSchema>
/** The result that counts for one learner and task. In the report's files, `learner` is a name. */
export type ClassRecord = Pick<ClassAttempt, 'learner' | 'task' | 'title' | 'inputs' | 'outcome'> &
  Partial<Pick<ClassAttempt, 'seed' | 'isLate' | 'isolation'>>
export type ClassOutcome = ClassRecord['outcome']
/** A learner's appearance in one class folder. */
export type ClassEntry = z.infer<typeof entrySchema>
export type Participant = z.infer<typeof participantSchema>
export type Worksheet = z.infer<typeof worksheetSchema>
export type ClassMap = z.infer<typeof mapSchema>
export type ClassTask = z.infer<typeof taskSchema>
export type ClassManifest = z.infer<typeof manifestSchema>
