import { isUtf8 } from 'node:buffer'
import { groupBy } from '../../common/collections.ts'
import { UserError } from '../../common/user-error.ts'
import type { ClassEntry } from '../records/records.ts'

/** The parsed name of a top-level file or folder in a class export. */
export type ExportName = {
  learner: string
  platform?: 'moodle' | 'canvas'
  /** The platform's user ID. Absent for cloned repositories and hand-made folders, where names are unique. */
  userId?: string
  /** The file name without the platform's prefix. */
  uploadName: string
  /** Canvas only. It increases with each upload. */
  attachmentId?: number
  /** Only Canvas marks late submissions. */
  isLate?: true
}

/** How an export's entries are named. `mixed` is for an export whose learners the report already has. */
export type NamingScheme = 'moodle' | 'canvas' | 'classroom' | 'plain' | 'mixed'

/**
 * A platform's scheme applies only if every name fits it. Throws a UserError if most names fit but some don't, because
 * plain names would then turn each of a learner's files into a learner.
 */
export function detectScheme(names: string[], known: ClassEntry[]): NamingScheme {
  const knownIds = new Set(known.map(({ id }) => id))
  const isInReport = (name: string) => {
    const parsed = parseExportName(name)
    return (
      parsed ? [identifyLearner(parsed).id] : [`name:${name}`, `name:${name.replace(/(\.tar)?\.\w+$/, '')}`]
    ).some((id) => knownIds.has(id))
  }
  const inMoodle = names.filter((name) => moodle.test(name))
  if (inMoodle.length === names.length) return 'moodle'
  const inCanvas = imitatesCanvas(names, known) ? [] : names.filter((name) => canvas.test(name))
  const fitting = new Set(inCanvas.length > inMoodle.length ? inCanvas : inMoodle)
  const misfit = names.find((name) => !fitting.has(name))
  if (misfit === undefined) return 'canvas'
  if (fitting.size > 0 && names.every(isInReport)) return 'mixed'
  if (fitting.size <= names.length / 2 && ![...fitting].some(isInReport)) return 'plain'
  throw new UserError(
    'mixed-export',
    `Can't tell who submitted what, so nothing was graded. ${[...fitting][0]} is named like a ${inCanvas.length > inMoodle.length ? 'Canvas' : 'Moodle'} download, but ${misfit} isn't. Move the entries that don't fit to another folder, and grade both folders into the same report.`,
  )
}

/** Canvas renames a user's second upload of a file, so repeats like `lab_1_<student number>_echo.ts` aren't from Canvas. */
function imitatesCanvas(names: string[], known: ClassEntry[]): boolean {
  const uploads = names.map((name) => canvas.exec(name)?.groups ?? {}).filter(({ upload }) => upload)
  const byName = [...groupBy(uploads, ({ learner }) => learner).values()]
  const repeating = byName.filter(
    (own) => new Set(own.map(({ userId, upload }) => `${userId} ${upload}`)).size < own.length,
  )
  // One late file has no repeats, but the report may have its classmates.
  const plain = new Set(
    known.filter(({ id }) => id.startsWith('name:')).map(({ name }) => canvas.exec(name)?.groups?.learner),
  )
  return (
    (uploads.length > 0 && uploads.every(({ learner }) => plain.has(learner))) ||
    repeating.length > byName.length / 2
  )
}

/** Recognizes Moodle and Canvas names. A learner can make a name fit both, and `prefersCanvas` then decides. */
export function parseExportName(name: string, prefersCanvas = false): ExportName | undefined {
  const platform = moodle.test(name) && !(prefersCanvas && canvas.test(name)) ? 'moodle' : 'canvas'
  const { learner, userId, upload, attachment, late } = { moodle, canvas }[platform].exec(name)?.groups ?? {}
  if (learner === undefined || userId === undefined) return undefined
  return {
    learner,
    platform,
    userId,
    uploadName: upload || name,
    ...(attachment && { attachmentId: Number(attachment) }),
    ...(late && { isLate: true }),
  }
}

/** The platform's ID identifies a learner. Without a platform, the name of the file or folder does. */
export function identifyLearner({
  learner,
  platform,
  userId,
}: ExportName): Pick<ClassEntry, 'id' | 'account'> {
  if (platform === undefined || userId === undefined) return { id: `name:${learner}` }
  if (!/_\d+_/.test(learner)) return { id: `${platform}:${userId}`, account: { platform, id: userId } }
  // The name has two IDs, and one may imitate a classmate's. An uploader can vary everything after the first from file to
  // file, and must not become a new learner, with new limits, each time.
  const [prefix = `${learner}_${userId}`] = /^.+?_\d+_(?=assignsubmission|\d)/.exec(learner) ?? []
  return { id: `unclear:${prefix}` }
}

/** Canvas renames a second upload of `1.1.ts` to `1.1-1.ts`. */
export function stripResubmissionSuffix(name: string): string {
  return name.replace(/(?<=.)-\d+(?=\.\w+$)/, '')
}

/**
 * Classroom 50 clones into `<assignment>_submissions_<time>/<assignment>-<learner>`, and its predecessor's folders are
 * named `<assignment>-submissions`. Returns `<assignment>-`, or ''.
 */
export function findClassroomPrefix(classFolderName: string, folders: string[] = []): string {
  const [, assignment] = /^(.+)(?:-submissions|_submissions_[\dT_]+)$/.exec(classFolderName) ?? []
  const prefix = assignment === undefined ? '' : `${assignment}-`
  return folders.every((name) => name.startsWith(prefix) && name !== prefix) ? prefix : ''
}

/** Percent-encodes control characters and invalid UTF-8, so that a file name is safe to print and still distinct. */
export function formatFileName(name: Buffer): string {
  if (isUtf8(name))
    return name.toString().replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, encodeURIComponent)
  return name
    .toString('latin1')
    .replace(/[^ -~]/g, (byte) => `%${Buffer.from(byte, 'latin1').toString('hex').toUpperCase()}`)
}

// Learners choose their display name and their file names, and either can imitate a classmate's prefix. Moodle's last
// marker is the real one unless a file name imitates it, and then the uploader's own prefix stays in `learner`.
const moodle = /^(?<learner>.+)_(?<userId>\d+)_assignsubmission_[a-z]*_?(?<upload>.*)$/
// Canvas file names often contain numbers, so this takes the first marker.
const canvas =
  /^(?<learner>(?:(?!_\d+_).)+?)(?<late>_late)?_(?<userId>\d+)_(?:(?<attachment>\d+)_(?<upload>.+)|(?:text|link)\.html)$/i
