import {
  closeSync,
  existsSync,
  fstatSync,
  fsyncSync,
  openSync,
  readSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { type Language, languages } from '../../common/language.ts'
import { ignoreUserError, UserError } from '../../common/user-error.ts'
import type { Rating } from '../study/practice-order.ts'
import { createDiskFullError, readIfExists, withDiskErrors } from './disk-error.ts'
import { ensureFolder } from './paths.ts'
import { type JournalFields, upgradeJournalEntry } from './upgrade-journal.ts'
import { assertWorkspaceExists, cachePath, statePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/*
 * The journal, `attempts.jsonl`, is an append-only log of the learner's activity. They commit it, so a stash or a checkout
 * can take lines away. The local passes are a copy of its passing attempts and its choices, in a file that Git ignores.
 * Progress is their union. Concurrent writers need no lock, because each append is atomic, and a repeated line counts once.
 */

/** One line of the journal. `at` is an ISO 8601 timestamp and `task` is a task number such as "1.1". */
export type JournalEntry = TaskEntry | ({ kind: 'rating'; at: string } & Rating)

export type TaskEntry =
  | ({ kind: 'attempt' } & GradingAttempt)
  | { kind: 'hint'; task: string; at: string; level: number; id: string }
  | Choice<'program'>
  | Choice<'pin'>
  | { kind: 'solution'; task: string; at: string }
  | { kind: 'challenge'; task: string; at: string; slug: string }

/** Names a task's current program. The learner chose it, or it has a result. A `pin` is never in the journal itself. */
export type Choice<Kind = 'program' | 'pin' | 'attempt'> = Pick<GradingAttempt, 'task' | 'at' | 'program'> & {
  kind: Kind
  /** Set if the learner chose this language for new tasks too. */
  language?: Language | undefined
  /** A hybrid logical clock: the time of the learner's choice, or more if an earlier one's is as high. Absent counts as 0. */
  order?: number | undefined
}

export type GradingAttempt = {
  task: string
  at: string
  verdict: string
  stars: number
  seed: number
  /** A source file's path from the workspace, or a `--bin` command. Absent for the task's TypeScript file. */
  program?: string | undefined
  isCommand?: boolean | undefined
  /** Whether grading left out some runs or checks for that program. */
  isPartial?: boolean | undefined
}

/**
 * Durably records an entry, or throws a UserError. Also restores any passes and choices that the journal lacks, so that
 * they reach a clone. The file is changing anyway.
 */
export function appendEntry(workspace: Workspace, entry: JournalEntry): void {
  const path = journalPath(workspace)
  // Reading rejects a newer format. A device would never end.
  const journal: Log = existsSync(path) && statSync(path).isFile() ? readLog(path) : new Map()
  const missing = listMissingLines(readLocalPasses(workspace), journal)
  appendLines(workspace, path, [...new Set([...missing, JSON.stringify(entry)])])
  if (entry.kind === 'program') ignoreUserError(() => appendLocalEntry(workspace, entry))
}

/** Records an entry without changing a file that Git tracks. */
export function appendLocalEntry(workspace: Workspace, entry: JournalEntry): void {
  appendLines(workspace, localPassesPath(workspace), [JSON.stringify(entry)])
}

/** Flushes the lines to disk before returning. */
function appendLines(workspace: Workspace, path: string, lines: string[]): void {
  const text = `${lines.join('\n')}\n`
  withDiskErrors(path, () => {
    assertWorkspaceExists(workspace)
    ensureFolder(dirname(path))
    if (!existsSync(path)) assertRoomFor(workspace, path, text)
    const file = openSync(path, 'a+')
    try {
      const bytes = Buffer.from(endsMidLine(file) ? `\n${text}` : text)
      if (writeSync(file, bytes) < bytes.length) throw createDiskFullError(path)
      fsyncSync(file)
    } finally {
      closeSync(file)
    }
  })
}

/**
 * A full disk can still create an empty journal, which would look erased. Deleting it afterward could lose another
 * process's entry, so the first entry is tried in a temporary file.
 */
function assertRoomFor(workspace: Workspace, path: string, text: string): void {
  const trial = cachePath(workspace, 'tmp', 'attempts.jsonl')
  try {
    writeFileAtomic(workspace, trial, text, { durable: false })
    rmSync(trial, { force: true })
  } catch (error) {
    // The journal may be writable even if the temporary folder isn't.
    if (error instanceof UserError && error.code === 'disk-full') throw createDiskFullError(path)
  }
}

/**
 * Returns the journal's entries and the local passes, oldest first: a Git merge can reorder lines. Also copies the passes
 * and choices that came from a clone or a pull, before Git can take them away.
 */
export function syncAndReadJournal(workspace: Workspace): readonly JournalEntry[] {
  const journal = readLog(journalPath(workspace))
  const local = readLocalPasses(workspace)
  const missing = listMissingLines(journal, local)
  if (missing.length > 0) ignoreUserError(() => appendLines(workspace, localPassesPath(workspace), missing))
  const entries = [...new Map([...journal, ...local]).values()]
  return entries.sort((a, b) => Number(a.at > b.at) - Number(a.at < b.at))
}

/** Returns a task's attempts, oldest first. */
export function readAttempts(workspace: Workspace, task: string): GradingAttempt[] {
  return syncAndReadJournal(workspace).flatMap((entry) =>
    entry.kind === 'attempt' && entry.task === task ? [entry] : [],
  )
}

/** A file's entries, keyed by their lines. */
type Log = ReadonlyMap<string, JournalEntry>

/** The terminal UI asks for each task's progress in turn, so an unchanged file isn't parsed again. */
const lastReads = new Map<string, { bytes: Buffer; log: Log }>()

/** Skips torn and invalid lines. Throws a UserError if a line's format is too new. */
export function readLog(path: string): Log {
  const bytes = readIfExists(path) ?? Buffer.alloc(0)
  const lastRead = lastReads.get(path)
  if (lastRead?.bytes.equals(bytes)) return lastRead.log
  const log = new Map<string, JournalEntry>()
  // A crash can leave a block of zeros in place of a line break, with an intact entry on either side.
  for (const record of decodeLines(bytes).flatMap((line) => line.split(/\0+/))) {
    const entry = parseEntry(parseFields(record, path))
    if (entry) log.set(record.trim(), entry)
  }
  lastReads.set(path, { bytes, log })
  return log
}

function listMissingLines(source: Log, target: Log): string[] {
  const isKept = (entry: JournalEntry) =>
    entry.kind === 'program' || (entry.kind === 'attempt' && entry.verdict === 'passed')
  return [...source].flatMap(([line, entry]) => (isKept(entry) && !target.has(line) ? [line] : []))
}

/** The journal still works if the local passes don't. The next pass reports the problem, and so does `doctor`. */
function readLocalPasses(workspace: Workspace): Log {
  try {
    return readLog(localPassesPath(workspace))
  } catch (error) {
    if (error instanceof UserError && error.code !== 'newer-format') return new Map()
    throw error
  }
}

/** `lines` are line numbers, starting at 1. */
export type JournalDamage = { kind: 'erased' } | { kind: 'invalid-lines'; lines: number[] }

/** Returns undefined if the file is intact or doesn't exist yet. Throws a UserError if it can't be read. */
export function findJournalDamage(path: string): JournalDamage | undefined {
  const bytes = readIfExists(path)
  if (bytes === undefined) return undefined
  // The first entry creates the file, so an empty file has lost something too.
  if (bytes.every((byte) => byte === 0)) return { kind: 'erased' }
  const lines = decodeLines(bytes).flatMap((line, index) => (isDamaged(line, path) ? [index + 1] : []))
  return lines.length === 0 ? undefined : { kind: 'invalid-lines', lines }
}

function isDamaged(line: string, path: string): boolean {
  if (line.trim() === '') return false
  const fields = parseFields(line, path)
  const isOtherKind = typeof fields.kind === 'string' && !isKnownKind(fields.kind)
  return !isOtherKind && parseEntry(fields) === undefined
}

/**
 * An editor may have saved the journal as UTF-16, while later entries are still appended as UTF-8, so no one decoder can
 * read it. The first part is decoded up to its last closing quote. Its remainder is ASCII with lone zero bytes.
 */
function decodeLines(bytes: Buffer): string[] {
  const quote = /^.*(?="\0[,}])/s.exec(bytes.toString('latin1'))?.[0].length ?? 0
  const end = quote - (quote % 2)
  const saved = new TextDecoder(end === quote ? 'utf-16le' : 'utf-16be').decode(bytes.subarray(0, end))
  const appended = bytes.toString('utf8', end).replace(/\uFEFF|(?<!\0)\0(?!\0)/g, '')
  return (saved + appended).split(/\r\n?|\n/)
}

export function journalPath(workspace: Workspace): string {
  return statePath(workspace, 'attempts.jsonl')
}

/** It's in `runs/` because Git ignores that folder at every commit of a workspace. */
export function localPassesPath(workspace: Workspace): string {
  return cachePath(workspace, 'runs', 'passes.jsonl')
}

/** Detects a torn write, after which the next entry must start on a new line. */
function endsMidLine(file: number): boolean {
  const { size } = fstatSync(file)
  if (size === 0) return false
  const last = Buffer.alloc(1)
  readSync(file, last, 0, 1, size - 1)
  return last.toString() !== '\n'
}

const knownKinds: Record<JournalEntry['kind'], true> = {
  attempt: true,
  hint: true,
  program: true,
  pin: true,
  solution: true,
  challenge: true,
  rating: true,
}

const isKnownKind = (kind: unknown): kind is JournalEntry['kind'] =>
  typeof kind === 'string' && Object.hasOwn(knownKinds, kind)

/** Makes a new optional field a compile error until it's parsed. Most commands read the journal, and zod is slow to load. */
type WithEveryField<Entry> = Entry extends unknown ? Entry & Record<keyof Entry, unknown> : never

/** Returns undefined for a malformed line or an unknown kind of entry. */
function parseEntry(fields: JournalFields): WithEveryField<JournalEntry> | undefined {
  const { kind, task, at, verdict, stars, seed, level, slug } = fields
  const program = typeof fields.program === 'string' ? fields.program : undefined
  const isCommand = program === undefined ? undefined : fields.isCommand === true
  const isPartial = program === undefined ? undefined : fields.isPartial === true
  if (!isKnownKind(kind) || typeof at !== 'string') return undefined
  if (kind === 'rating') {
    const { id, isKnown, missedPoints } = fields
    if (typeof id !== 'string' || typeof isKnown !== 'boolean') return undefined
    return { kind, id, at, isKnown, missedPoints: isStringArray(missedPoints) ? missedPoints : undefined }
  }
  if (typeof task !== 'string' || !/^\d+\.\d+$/.test(task)) return undefined
  switch (kind) {
    case 'attempt':
      if (typeof verdict !== 'string' || !isStarCount(stars) || typeof seed !== 'number') return undefined
      return { kind, task, at, verdict, stars, seed, program, isCommand, isPartial }
    case 'hint':
      if (!isNonNegativeInteger(level) || typeof fields.id !== 'string') return undefined
      return { kind, task, at, level, id: fields.id }
    case 'challenge':
      return typeof slug === 'string' ? { kind, task, at, slug } : undefined
    case 'pin':
    case 'program': {
      const language = languages.find((name) => name === fields.language)
      const order = isNonNegativeInteger(fields.order) ? fields.order : undefined
      return { kind, task, at, program, language, order }
    }
    case 'solution':
      return { kind, task, at }
    default:
      return kind satisfies never
  }
}

/** Returns no fields if `text` isn't a JSON object. */
function parseFields(text: string, path: string): JournalFields {
  try {
    return upgradeJournalEntry({ ...JSON.parse(text) }, path)
  } catch (error) {
    if (error instanceof SyntaxError) return {}
    throw error
  }
}

function isStringArray(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string')
}

function isNonNegativeInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0
}

/** Renderers draw one symbol per star. */
export const maxStars = 100

function isStarCount(value: unknown): value is number {
  return isNonNegativeInteger(value) && value <= maxStars
}
