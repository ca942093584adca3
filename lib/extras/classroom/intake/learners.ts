import { compareNaturally, groupBy } from '../../../common/collections.ts'
import { quoteForShell } from '../../../common/quote-for-shell.ts'
import { UserError } from '../../../common/user-error.ts'
import type { ClassEntry, ClassManifest } from '../records/records.ts'
import { isAnonymous } from './export-names.ts'
import { type LearnerEntry, resolveEntries } from './moodle.ts'

/** A row of the gradebook. `name` is unique in the report, but is only a label: it changes when a namesake arrives. */
export type ClassLearner = Pick<ClassEntry, 'name' | 'account'> & {
  /** Sorted, and shared with no other row. A row keeps them as the report grows, except for `listRetiredIds`. */
  ids: string[]
  entries: [LearnerEntry, ...LearnerEntry[]]
}

/** Sorted by name. The result doesn't depend on the order of the manifest's entries. */
export function listLearners(manifest: ClassManifest): ClassLearner[] {
  return assignUniqueNames(groupEntries(manifest)).sort((a, b) => (a.name < b.name ? -1 : 1))
}

/**
 * Lists the learners that this run adds to an existing report.
 * Names can't show that a new row is a returning learner, so the teacher must see each row that a later run adds.
 */
export function listNewcomers(manifest: ClassManifest, previous: ClassManifest | undefined): string[] {
  if (!previous?.entries.length) return []
  const knownIds = new Set(resolveEntries(previous).map(({ ownId }) => ownId))
  return listLearners(manifest).flatMap(({ name, ids }) => (ids.some((id) => knownIds.has(id)) ? [] : name))
}

/** The IDs that no longer stand for the same row, because a worksheet has shown who is in a group, or `--map` was corrected. */
export function listRetiredIds(previous: ClassManifest, next: ClassManifest): Set<string> {
  const getKey = ({ ownId, role, source }: LearnerEntry): string =>
    role === 'member' ? ownId : `${source}/${ownId}`
  const kept = new Set(resolveEntries(next).map(getKey))
  return new Set(resolveEntries(previous).flatMap((entry) => (kept.has(getKey(entry)) ? [] : entry.ownId)))
}

/** A name that `parseExportName` reads as this learner's. */
function suggestName({ name, account }: ClassEntry): string {
  if (account === undefined) return `"${name}"`
  const marker = account.platform === 'moodle' ? 'assignsubmission_file' : '0'
  return `"${name}_${account.id}_${marker}_" followed by its current name`
}

/** A learner who has several Moodle IDs gets the highest, which is the newest. */
function groupEntries(manifest: ClassManifest): ClassLearner[] {
  const prefixes = listPrefixes(manifest)
  const sorted = resolveEntries(manifest)
    .map((entry) => {
      if (!hasPlainName(entry) || entry.prefix !== '') return entry
      const prefix = prefixes.find((start) => entry.name.startsWith(start) && entry.name !== start)
      return { ...entry, name: entry.name.slice(prefix?.length) }
    })
    .sort((a, b) => compareNaturally(getSortKey(b), getSortKey(a)))
  const identify = (entry: LearnerEntry) =>
    hasPlainName(entry) ? `name:${entry.name}` : (entry.email ?? entry.ownId)
  return [...groupBy(sorted, identify).values()]
    .map((entries) => ({
      name: entries[0].name,
      account: entries[0].account,
      ids: [...new Set(entries.map(({ ownId }) => ownId))].sort(),
      entries,
    }))
    .reverse()
}

const getSortKey = ({ account, ownId, name }: LearnerEntry): string =>
  `${account ? `${account.platform}:${account.id}` : ownId} ${name}`

/**
 * The starts of repository names, longest first. Each applies to the whole report, whichever folder a repository arrives
 * in. Classroom 50 puts the classroom before the assignment, and we take that from a folder where most names share it.
 */
function listPrefixes({ entries, assignments = [] }: ClassManifest): string[] {
  const starts = assignments.flatMap((name) => [`${name}-`, `${name.toLowerCase()}-`])
  const findClassroom = ({ prefix, name }: ClassEntry): string => {
    const positions = starts.map((start) => `-${prefix}${name}`.indexOf(`-${start}`)).filter((at) => at >= 0)
    return positions.length === 0 ? '' : (prefix + name).slice(0, Math.min(...positions))
  }
  const classrooms = [...groupBy(entries.filter(hasPlainName), ({ source }) => source).values()].flatMap(
    (folder) =>
      [...groupBy(folder, findClassroom)].flatMap(([name, { length }]) =>
        length > folder.length / 2 ? name : [],
      ),
  )
  const prefixes = ['', ...classrooms].flatMap((classroom) => starts.map((start) => classroom + start))
  return [...new Set([...prefixes, ...entries.map(({ prefix }) => prefix)])].sort(
    (a, b) => b.length - a.length,
  )
}

const hasPlainName = ({ id }: ClassEntry) => id.startsWith('name:')

export const hasPermanentId = ({ account, email }: LearnerEntry): boolean =>
  account?.platform === 'canvas' || email !== undefined

/** A browser numbers a second download, and Blackboard dates each attempt. */
export const removeCopySuffix = (name: string) => name.replace(/ ?\(\d+\)$|_attempt_\d{4}-.*/, '')

/** Appends the ID to each name that is shared. */
export function assignUniqueNames<Named extends Pick<ClassEntry, 'name' | 'account'>>(all: Named[]): Named[] {
  const taken = new Set<string>()
  const namesakes = groupBy(all, ({ name }) => name)
  return all.map((learner) => {
    // The display name "Ada (12)" must not take the place of the Ada whose ID is 12.
    const needsId = namesakes.get(learner.name)?.length !== 1 || /\(\d+\)$/.test(learner.name)
    const preferred = needsId && learner.account ? `${learner.name} (${learner.account.id})` : learner.name
    let name = preferred
    for (let count = 2; taken.has(name); count++) name = `${preferred} #${count}`
    taken.add(name)
    return { ...learner, name }
  })
}

/** Throws a UserError if the IDs don't say whether two submissions are from the same person. */
export function checkIdentities(manifest: ClassManifest): void {
  checkAnonymous(manifest.entries)
  // A learner can make their own ID unclear, and that must not stop the class's run.
  const learners = groupEntries(manifest).filter(
    ({ entries }) => !entries[0].id.startsWith('unclear:') && entries[0].role !== 'group',
  )
  checkAssignments(learners.filter(({ entries }) => hasPlainName(entries[0])))
  const areDistinct = (a: LearnerEntry, b: LearnerEntry) =>
    (hasPermanentId(a) && hasPermanentId(b)) ||
    (shareTask(a, b) && (a.source === b.source || mayShareAssignment(a, b)))
  for (const namesakes of groupBy(learners, ({ name }) => name).values())
    for (const [{ entries: a }, { entries: b }] of listPairs(namesakes)) {
      if (a.some((one) => b.some((other) => areDistinct(one, other)))) continue
      throw describeAmbiguity(
        a[0],
        b[0],
        a[0].account?.platform === 'moodle' && b[0].account?.platform === 'moodle'
          ? "Moodle's IDs change with each assignment, so pass both assignments' grading worksheets with --worksheet."
          : `If they are, rename the new submission to ${suggestName(a[0].account ? a[0] : b[0])}. Otherwise, give it another name.`,
      )
    }
  for (const { entries } of learners)
    for (const [a, b] of listPairs(entries))
      if (
        a.account?.platform === 'moodle' &&
        !a.role &&
        a.ownId === b.ownId &&
        a.name !== b.name &&
        !shareTask(a, b)
      )
        throw describeAmbiguity(
          a,
          b,
          'If they are, give the new submission the earlier name. Otherwise, choose another folder with --report.',
        )
}

/** A worksheet that lists only one of two learners shows that their assignments differ. */
const mayShareAssignment = (a: LearnerEntry, b: LearnerEntry): boolean =>
  a.account?.platform === b.account?.platform && hasPermanentId(a) === hasPermanentId(b)

/** Canvas's anonymous IDs change with each assignment, so they can't be matched with any other IDs. */
function checkAnonymous(entries: ClassEntry[]): void {
  const anonymous = entries.find(isAnonymous)
  if (anonymous === undefined) return
  const other = entries.find(
    (entry) => entry.source !== anonymous.source && !(isAnonymous(entry) && shareTask(entry, anonymous)),
  )
  if (other)
    throw new UserError(
      'ambiguous-learner',
      `Can't match the learners in ${anonymous.source} with those in ${other.source}, so the report is unchanged. ` +
        "Canvas's anonymous IDs change with each assignment. Give an anonymous assignment its own folder with --report.",
    )
}

/**
 * Rejects names that may be one learner's submissions for different assignments.
 * If hw1-ada and hw2-ada stayed two learners, each would get a zero for the other's tasks.
 */
function checkAssignments(learners: ClassLearner[]): void {
  const prefixes = new Map<string, string>()
  const getExport = ({ source, tasks }: ClassEntry) => `${source}/${tasks}`
  for (const entry of learners.flatMap(({ entries }) => entries)) {
    let prefix = prefixes.get(getExport(entry)) ?? entry.name.replace(/[^-]*$/, '')
    while (!entry.name.startsWith(prefix)) prefix = prefix.replace(/[^-]*-$/, '')
    prefixes.set(getExport(entry), prefix)
  }
  const getUsername = ({ name, entries }: ClassLearner) =>
    name.slice(Math.min(...entries.map((entry) => prefixes.get(getExport(entry))?.length ?? 0)))
  for (const similar of groupBy(learners, getUsername).values())
    for (const [{ entries: a }, { entries: b }] of listPairs(similar))
      if (!a.some((one) => b.some((other) => shareTask(one, other))))
        throw describeAmbiguity(
          a[0],
          b[0],
          'If they are, list the assignments that their names start with, as in --assignment hw1 hw2. ' +
            'Otherwise, give the new submission another name.',
        )
}

/** Throws a UserError if `run` adds a learner to the `known` entries whose plain name looks like another learner's. */
export function checkNewNames(run: ClassManifest, known: ClassEntry[]): void {
  const knownIds = new Set(known.map(({ id }) => id))
  const runIds = new Set(run.entries.map(({ id }) => id))
  const learners = groupEntries({ ...run, entries: [...known, ...run.entries].filter(hasPlainName) })
  const haveBoth = (ids: Set<string>, pair: ClassLearner[]) =>
    pair.every(({ entries }) => entries.some(({ id }) => ids.has(id)))
  const ask = (a: ClassLearner, b: ClassLearner, fix: string) => {
    if (!haveBoth(knownIds, [a, b]))
      throw describeAmbiguity(
        a.entries[0],
        b.entries[0],
        `If they are, ${fix}. Otherwise, pass --naming plain.`,
      )
  }
  const pickKnownName = (a: ClassLearner, b: ClassLearner) => (haveBoth(knownIds, [b]) ? b : a).name
  const byName = groupBy(learners, ({ name }) => removeCopySuffix(name.toLowerCase()))
  for (const [name, [first, ...others]] of byName) {
    for (const other of others)
      ask(
        first,
        other,
        `put their files in one folder named ${pickKnownName(first, other).slice(0, name.length)}`,
      )
    for (const { index } of name.matchAll(/-/g))
      for (const other of byName.get(name.slice(index + 1)) ?? [])
        if (!haveBoth(runIds, [first, other]))
          ask(first, other, `pass --assignment ${quoteForShell(first.name.slice(0, index))}`)
  }
}

export function describeAmbiguity(
  a: Pick<ClassEntry, 'name' | 'account' | 'source'>,
  b: typeof a,
  advice: string,
): UserError {
  const [first, second] = [a, b].map(
    ({ name, account, source }) => `${name} (${account ? `ID ${account.id}` : 'no ID'}) in ${source}`,
  )
  return new UserError(
    'ambiguous-learner',
    `Can't tell whether ${first} and ${second} are the same learner, so the report is unchanged. ${advice}`,
  )
}

const shareTask = (a: ClassEntry, b: ClassEntry) => a.tasks.some((task) => b.tasks.includes(task))

function* listPairs<Item>(items: Item[]): Generator<[Item, Item]> {
  for (const [index, a] of items.entries()) for (const b of items.slice(index + 1)) yield [a, b]
}
