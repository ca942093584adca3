import { compareNaturally, groupBy } from '../../../common/collections.ts'
import { quoteForShell } from '../../../common/quote-for-shell.ts'
import { UserError } from '../../../common/user-error.ts'
import type { ClassEntry, ClassManifest } from '../records/records.ts'

/** A row of the gradebook. `name` is unique in the report, but is only a label: it changes when a namesake arrives. */
export type ClassLearner = Pick<ClassEntry, 'name' | 'account'> & {
  ids: string[]
  entries: [ClassEntry, ...ClassEntry[]]
}

/** Sorted by name. The result doesn't depend on the order of the manifest's entries. */
export function listLearners(manifest: ClassManifest): ClassLearner[] {
  return assignUniqueNames(groupEntries(manifest)).sort((a, b) => (a.name < b.name ? -1 : 1))
}

/**
 * Lists the learners that this run adds to an existing report.
 * Names can't show that a new row is a returning learner, so the teacher must see each row that a later run adds.
 */
export function listNewcomers(manifest: ClassManifest, known: ClassEntry[]): string[] {
  if (known.length === 0) return []
  const knownIds = new Set(known.map(({ id }) => id))
  return listLearners(manifest).flatMap(({ name, entries }) =>
    entries.some(({ id }) => knownIds.has(id)) ? [] : name,
  )
}

/** A name that `parseExportName` reads as this learner's. */
function suggestName({ name, account }: ClassEntry): string {
  if (account === undefined) return `"${name}"`
  const marker = account.platform === 'moodle' ? 'assignsubmission_file' : '0'
  return `"${name}_${account.id}_${marker}_" followed by its current name`
}

/** A learner who has several Moodle IDs gets the highest, which is the newest. */
function groupEntries({ entries, emails, assignments = [] }: ClassManifest): ClassLearner[] {
  // An assignment's prefix applies to the whole report, whichever folder a repository arrives in.
  const prefixes = [
    ...new Set([...assignments.map((name) => `${name}-`), ...entries.map(({ prefix }) => prefix)]),
  ].sort((a, b) => b.length - a.length)
  const sorted = entries
    .map((entry) => {
      if (!hasPlainName(entry) || entry.prefix !== '') return entry
      const prefix = prefixes.find((start) => entry.name.startsWith(start) && entry.name !== start)
      return { ...entry, name: entry.name.slice(prefix?.length) }
    })
    .sort((a, b) => compareNaturally(`${b.id} ${b.name}`, `${a.id} ${a.name}`))
  const identify = (entry: ClassEntry) =>
    hasPlainName(entry) ? `name:${entry.name}` : (emails[entry.id] ?? entry.id)
  return [...groupBy(sorted, identify).values()]
    .map((entries) => ({
      name: entries[0].name,
      account: entries[0].account,
      ids: [...new Set(entries.map(({ id }) => id))].sort(),
      entries,
    }))
    .reverse()
}

const hasPlainName = ({ id }: ClassEntry) => id.startsWith('name:')

export const hasPermanentId = ({ id, account }: ClassEntry, { emails }: ClassManifest) =>
  account?.platform === 'canvas' || id in emails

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
  // A learner can make their own ID unclear, and that must not stop the class's run.
  const learners = groupEntries(manifest).filter(({ entries }) => !entries[0].id.startsWith('unclear:'))
  checkAssignments(learners.filter(({ entries }) => hasPlainName(entries[0])))
  const areDistinct = (a: ClassEntry, b: ClassEntry) =>
    (hasPermanentId(a, manifest) && hasPermanentId(b, manifest)) ||
    (shareTask(a, b) && (a.source === b.source || a.account?.platform === b.account?.platform))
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
      if (a.account?.platform === 'moodle' && a.id === b.id && a.name !== b.name && !shareTask(a, b))
        throw describeAmbiguity(
          a,
          b,
          'If they are, give the new submission the earlier name. Otherwise, choose another folder with --report.',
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
