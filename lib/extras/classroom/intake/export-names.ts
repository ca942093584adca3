import { isUtf8 } from 'node:buffer'
import { UserError } from '../../../common/user-error.ts'
import type { ClassEntry } from '../records/records.ts'

/** The parsed name of a top-level file or folder in a class export. */
export type ExportName = {
  learner: string
  platform?: 'moodle' | 'canvas' | 'anonymous'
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
export type NamingScheme = 'moodle' | 'canvas' | 'anonymous' | 'classroom' | 'plain' | 'mixed'

/** The teacher's answer, with `--naming`, when the names alone don't say who is who. */
export type NamingChoice = Extract<NamingScheme, 'canvas' | 'plain'>

/**
 * A platform's scheme applies only if every name fits it. Throws a UserError if most names fit but some don't, because
 * plain names would then turn each of a learner's files into a learner. `source` is the class folder's name.
 */
export function detectScheme(
  names: string[],
  source: string,
  known: ClassEntry[],
  naming?: NamingChoice,
): NamingScheme {
  if (naming === 'plain') return naming
  const knownIds = new Set(known.map(({ id }) => id))
  const isInReport = (name: string) => {
    const parsed = parseExportName(name)
    return (
      parsed ? [identifyLearner(parsed).id] : [`name:${name}`, `name:${name.replace(/(\.tar)?\.\w+$/, '')}`]
    ).some((id) => knownIds.has(id))
  }
  const inMoodle = names.filter((name) => moodle.test(name))
  if (inMoodle.length === names.length) return 'moodle'
  if (names.every((name) => anonymous.test(name))) return 'anonymous'
  const inCanvas = names.filter((name) => canvas.test(name) || anonymous.test(name))
  if (!naming && inMoodle.length === 0 && wereReadAsPlain(inCanvas, known)) return 'plain'
  const fitting = new Set(inCanvas.length > inMoodle.length ? inCanvas : inMoodle)
  const misfit = names.find((name) => !fitting.has(name))
  if (misfit === undefined) {
    if (!naming) checkCanvas(names, source, known)
    return 'canvas'
  }
  if (fitting.size > 0 && names.every(isInReport)) return 'mixed'
  if (fitting.size <= names.length / 2 && ![...fitting].some(isInReport)) return 'plain'
  const example = [...fitting][0]
  const platform = inCanvas.length > inMoodle.length ? 'Canvas' : 'Moodle'
  throw new UserError(
    'mixed-export',
    "Can't tell who submitted what, so nothing was graded. " +
      `${example} is named like a ${platform} download, but ${misfit} isn't. ` +
      "Move the entries that don't fit to another folder, and grade both folders into the same report. " +
      'If each entry is a different learner, pass --naming plain.',
  )
}

/** Whether the report already has plain learners whose names start like each of these. */
function wereReadAsPlain(names: string[], known: ClassEntry[]): boolean {
  const getStart = (name: string) => parseExportName(name)?.learner
  const starts = new Set(known.filter(({ id }) => id.startsWith('name:')).map(({ name }) => getStart(name)))
  return names.every((name) => starts.has(getStart(name)))
}

/**
 * `lab_1_<student number>_echo.ts` fits Canvas's scheme too. Throws a UserError if that scheme would give several
 * submissions to one learner, without evidence that they came from Canvas.
 */
function checkCanvas(names: string[], source: string, known: ClassEntry[]): void {
  const uploads = names.flatMap((name) => parseExportName(name, 'canvas') ?? [])
  const ids = uploads.map((upload) => identifyLearner(upload).id)
  const earlier = known.filter(({ account }) => account?.platform === 'canvas')
  const varies = (values: string[]) => new Set(values).size > 1
  const hasEvidence =
    uploads.some(({ isLate }) => isLate) ||
    (varies(ids) && varies(uploads.map(({ learner }) => learner.toLowerCase()))) ||
    (varies(earlier.map(({ name }) => name)) && earlier.some(({ id }) => ids.includes(id)))
  // Canvas renames a user's second upload of a file.
  const hasRepeats =
    new Set(uploads.map(({ userId, uploadName }) => `${userId} ${uploadName}`)).size < names.length
  if (hasEvidence && !hasRepeats) return
  const seen = new Set(earlier.filter((entry) => entry.source !== source).map(({ id }) => id))
  for (const [index, id] of ids.entries()) {
    if (seen.has(id))
      throw new UserError(
        'ambiguous-naming',
        "Can't tell who submitted what, so nothing was graded. " +
          `If ${names[index]} is one of several Canvas uploads by "${uploads[index]?.learner}", pass --naming canvas. ` +
          'If each entry is a different learner, pass --naming plain.',
      )
    seen.add(id)
  }
}

/** A platform's learners whose files the report also has under plain names, because two runs read them differently. */
export function listPhantoms(entries: ClassEntry[]): string[] {
  const plain = entries.filter(({ id }) => id.startsWith('name:'))
  const uploads = plain.flatMap(({ name }) => parseExportName(name) ?? [])
  const namesById = new Map(uploads.map((upload) => [identifyLearner(upload).id, upload.learner]))
  return [...new Set(entries.flatMap(({ id, name }) => (namesById.get(id) === name ? name : [])))]
}

/** Recognizes Moodle and Canvas names. A learner can make a name fit several, and the folder's `scheme` then decides. */
export function parseExportName(name: string, scheme?: NamingScheme): ExportName | undefined {
  const patterns = { moodle, canvas, anonymous }
  const fitting = (['moodle', 'canvas', 'anonymous'] as const).filter((key) => patterns[key].test(name))
  const platform = fitting.find((key) => key === scheme) ?? fitting[0]
  if (platform === undefined) return undefined
  const {
    learner = '',
    userId = 'default',
    upload,
    attachment,
    late,
  } = patterns[platform].exec(name)?.groups ?? {}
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
  // These have no user ID, so they have no account for an importer to match.
  if (platform === 'anonymous') return { id: `anonymous:${userId}` }
  if (userId === 'default') return { id: `moodle:default:${learner}` }
  if (!/_\d+_/.test(learner)) return { id: `${platform}:${userId}`, account: { platform, id: userId } }
  // The name has two IDs, and one may imitate a classmate's. An uploader can vary everything after the first from file to
  // file, and must not become a new learner, with new limits, each time.
  const [prefix = `${learner}_${userId}`] = /^.+?_\d+_(?=assignsubmission|\d)/.exec(learner) ?? []
  return { id: `unclear:${prefix}` }
}

/** Moodle's one submission for all the learners who aren't in exactly one group. Its name has no ID. */
export const isDefaultGroup = ({ id }: ClassEntry): boolean => id.startsWith('moodle:default:')

export const isAnonymous = ({ id }: ClassEntry): boolean => id.startsWith('anonymous:')

/** Canvas renames a second upload of `1.1.ts` to `1.1-1.ts`. */
export function stripResubmissionSuffix(name: string): string {
  return name.replace(/(?<=.)-\d+(?=\.\w+$)/, '')
}

/**
 * Classroom 50 clones into `<start>_submissions_<time>/<start>-<username>`, where the start is `<classroom>-<assignment>`.
 * Its predecessor's folders are named `<start>-submissions`. Returns `<start>-`, or ''.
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
const moodle =
  /^(?<learner>.+(?=_\d+_assignsubmission_)|[^_]+)(?:_(?<userId>\d+))?_assignsubmission_[a-z]*_?(?<upload>.*)$/
// Canvas's anonymous grading replaces the name and the user ID with five base-58 characters.
const anonymous =
  /^(?<late>LATE_)?(?<learner>anon_(?<userId>[A-Za-z\d]{5}))_(?:(?<attachment>\d+)_(?<upload>.+)|(?:text|link)\.html)$/
// Canvas file names often contain numbers, so this takes the first marker.
const canvas =
  /^(?<learner>(?:(?!_\d+_).)+?)(?<late>_late)?_(?<userId>\d+)_(?:(?<attachment>\d+)_(?<upload>.+)|(?:text|link)\.html)$/i
