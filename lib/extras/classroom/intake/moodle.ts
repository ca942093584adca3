// Matches Moodle's exports with its grading worksheets.
// A group's folder is named like a participant's, and their IDs can be equal, so only the names tell them apart.

import { groupBy } from '../../../common/collections.ts'
import { UserError } from '../../../common/user-error.ts'
import type { ClassEntry, ClassManifest, Participant, Worksheet } from '../records/records.ts'
import { formatFileName, isDefaultGroup } from './export-names.ts'

/** An entry as it counts for one row. `id` finds its attempts, which a group's members share. */
export type LearnerEntry = ClassEntry & {
  /** Belongs to this row only. */
  ownId: string
  email?: string | undefined
  /** `group` is a group's submission that counts for no member. */
  role?: 'member' | 'group'
  /** Why we can't tell which submission is this learner's. */
  doubt?: string
}

/** A folder of group submissions. `sheets` are the worksheets that have its groups. */
type GroupExport = { source: string; entries: ClassEntry[]; tasks: string[]; sheets: Worksheet[] }

/** Adds email addresses, and replaces each group's entry with one for each member. */
export function resolveEntries(manifest: ClassManifest): LearnerEntry[] {
  const exports = listGroupExports(manifest)
  const groups = new Set(exports.flatMap(({ entries }) => entries))
  const individuals = manifest.entries
    .filter((entry) => !groups.has(entry))
    .map((entry) => ({ ...entry, ownId: entry.id, email: manifest.emails[entry.id] }))
  return [...individuals, ...exports.flatMap(listMembers)]
}

function listGroupExports({ entries, worksheets = [] }: ClassManifest): GroupExport[] {
  const folders = groupBy(entries.filter(isFromMoodle), ({ source }) => source)
  return [...folders].flatMap(([source, entries]) => {
    const namesFolders = ({ participants }: Worksheet): boolean => {
      const names = new Set(participants.flatMap(({ groups }) => groups.map(toGroupKey)))
      return entries.filter(({ name }) => names.has(toGroupKey(name))).length > entries.length / 2
    }
    // A group may be named after its only member.
    const isIndividual = worksheets.some(
      (sheet) => !namesFolders(sheet) && compareNames(entries, listNames(sheet)).kind === 'same',
    )
    const sheets = worksheets.filter(
      (sheet) => sheet.sources.includes(source) || (!isIndividual && namesFolders(sheet)),
    )
    const tasks = [...new Set(entries.flatMap(({ tasks }) => tasks))]
    return sheets.length === 0 ? [] : { source, entries, tasks, sheets }
  })
}

function listMembers({ source, entries, tasks, sheets }: GroupExport): LearnerEntry[] {
  const toMember = ({ id, name, email }: Participant, group?: ClassEntry): LearnerEntry => ({
    id: group?.id ?? `moodle-member:${email}`,
    ownId: `moodle-member:${email}`,
    name: name ?? email,
    account: { platform: 'moodle', id },
    email,
    role: 'member',
    source,
    prefix: '',
    tasks: group?.tasks ?? tasks,
  })
  const toGroup = (entry: ClassEntry): LearnerEntry => ({
    ...entry,
    ownId: `moodle-group:${source}/${entry.id}`,
    account: undefined,
    role: 'group',
  })
  const [sheet, ...rivals] = sheets.filter(({ sources }) => sources.includes(source))
  if (sheet === undefined || rivals.length > 0) {
    const doubt =
      `${source} has group submissions, and groups can change between assignments. ` +
      "Grade it again with --worksheet, and pass only that assignment's worksheet."
    const everyone = sheets.flatMap(({ participants }) => participants)
    return [...entries.map(toGroup), ...everyone.map((person) => ({ ...toMember(person), doubt }))]
  }

  const byName = groupBy(entries, ({ name }) => toGroupKey(name))
  const findSubmissions = ({ groups }: Participant): ClassEntry[] =>
    [...new Set(groups.map(toGroupKey))].flatMap((key) => byName.get(key) ?? [])
  const claimed = new Set(sheet.participants.flatMap(findSubmissions))
  const unclaimed = entries.find((entry) => !claimed.has(entry) && !isDefaultGroup(entry))
  const counted = new Set<ClassEntry>()
  const members = sheet.participants.flatMap((person) => {
    const submissions = findSubmissions(person)
    const groups = submissions.filter((entry) => !isDefaultGroup(entry))
    const withhold = (problem: string): LearnerEntry => ({
      ...toMember(person),
      doubt: `${problem} Type this learner's grade into the gradebook.`,
    })
    const [first = ''] = person.groups
    const latest = person.groups.at(-1) ?? ''
    if (first !== latest)
      return withhold(
        `This learner was in ${first} in an earlier download of ${sheet.name}, but in ${latest} in the latest.`,
      )
    if (groups.length > 1)
      return withhold(
        `${groups.length} submissions in ${source} match this learner's group in ${sheet.name}.`,
      )
    if (groups[0]) {
      counted.add(groups[0])
      return toMember(person, groups[0])
    }
    if (submissions.length > 0 || person.groups.every((group) => noGroup.test(group)))
      return withhold(`In ${sheet.name}, this learner is in no group, or in several.`)
    if (unclaimed)
      return withhold(`This learner may be in ${unclaimed.name}, which has no members in ${sheet.name}.`)
    return []
  })
  return [...entries.filter((entry) => !counted.has(entry)).map(toGroup), ...members]
}

/** What Moodle shows in English for a learner who isn't in exactly one group. */
const noGroup = /^(default group$|not a member of any group|member of more than one group)/i

/** Moodle removes these characters from a folder's name, after it has escaped "&" for HTML. */
function toGroupKey(name: string): string {
  const cleaned = name.replace(/&?(amp|lt|gt);|[&<>"`|':\\/]/g, '')
  return cleaned
    .replace(/[_\s]+/g, ' ')
    .trim()
    .normalize()
    .toLowerCase()
}

const isFromMoodle = ({ id }: ClassEntry): boolean => id.startsWith('moodle:')

/** Adds a run's worksheets, and records which one belongs to each folder of groups. Throws a UserError if they conflict. */
export function addWorksheets(
  manifest: ClassManifest,
  previous: ClassManifest | undefined,
  run: ClassManifest,
): ClassManifest {
  const worksheets = structuredClone(previous?.worksheets ?? [])
  const given = new Set((run.worksheets ?? []).map((sheet) => addWorksheet(worksheets, sheet)))
  const added = worksheets.slice(previous?.worksheets?.length)
  const emails = [...given].flatMap(({ participants }) =>
    participants.map(({ id, email }) => [`moodle:${id}`, email]),
  )
  const extended = { ...manifest, worksheets, emails: { ...manifest.emails, ...Object.fromEntries(emails) } }

  const exports = listGroupExports(extended)
  const runSources = new Set(run.entries.map(({ source }) => source))
  const isCurrent = ({ source }: GroupExport): boolean => runSources.has(source)
  const findOwnSheet = ({ source, sheets }: GroupExport): Worksheet | undefined =>
    sheets.find(({ sources }) => sources.includes(source))
  // A worksheet is for one assignment, so a second folder must be late work for the same tasks.
  const isAvailable = (sheet: Worksheet, { tasks }: GroupExport): boolean => {
    const covered = exports.flatMap((other) => (sheet.sources.includes(other.source) ? other.tasks : []))
    return covered.length === 0 || tasks.every((task) => covered.includes(task))
  }
  const waiting = exports.filter(
    (folder) => !findOwnSheet(folder) && (isCurrent(folder) || !exports.some(isCurrent)),
  )
  const choices = waiting.map((folder) => ({
    source: folder.source,
    sheets: folder.sheets.filter((sheet) => given.has(sheet) && isAvailable(sheet, folder)),
  }))
  for (const { source, sheets } of choices)
    for (const sheet of sheets.length === 1 ? sheets : [])
      if (choices.every((other) => other.source === source || !other.sheets.includes(sheet)))
        sheet.sources.push(source)

  for (const folder of exports.filter(isCurrent)) {
    const own = findOwnSheet(folder)
    const rival = folder.sheets.find((sheet) => given.has(sheet) && sheet.sources.length === 0)
    if (own && rival && added.includes(rival))
      throw new UserError(
        'ambiguous-worksheet',
        `The groups in ${folder.source} come from ${own.name}, but ${rival.name} is another assignment's worksheet, ` +
          'so the report is unchanged. If this is a new assignment, give its folder a new name. ' +
          `If ${own.name} was the wrong worksheet, choose another folder with --report.`,
      )
  }
  return extended
}

/** Participant IDs are unique to an assignment, so a worksheet that shares one is a later download, and updates it. */
function addWorksheet(worksheets: Worksheet[], sheet: Worksheet): Worksheet {
  const ids = new Set(sheet.participants.map(({ id }) => id))
  const known = worksheets.find(({ participants }) => participants.some(({ id }) => ids.has(id)))
  if (known === undefined) {
    const added = structuredClone(sheet)
    worksheets.push(added)
    return added
  }
  const versions = groupBy([...known.participants, ...sheet.participants], ({ id }) => id)
  // Moodle shows today's groups, which may not be the ones that submitted.
  known.participants = [...versions.values()].map(([earlier, later = earlier]) => ({
    ...later,
    name: later.name ?? earlier.name,
    groups: later.groups.length === 0 ? earlier.groups : joinGroups(earlier.groups, later.groups),
  }))
  known.headings = sheet.headings ?? known.headings
  known.maxGrade = sheet.maxGrade ?? known.maxGrade
  known.sources = [...new Set([...known.sources, ...sheet.sources])]
  return known
}

/** Keeps the first real group beside the latest. A learner who had no group can join one without doubt. */
function joinGroups(earlier: string[], later: string[]): string[] {
  return [...new Set([...earlier.filter((group) => !noGroup.test(group)).slice(0, 1), ...later])]
}

type Named = Pick<ClassEntry, 'id' | 'name' | 'source'>

/** With anonymous submissions, a folder is named like the identifier. */
function listNames({ name: source, participants }: Worksheet): Named[] {
  return participants.flatMap(({ id, name, identifier }) =>
    name === undefined
      ? []
      : [formatFileName(Buffer.from(identifier)), name].map((name) => ({ id: `moodle:${id}`, name, source })),
  )
}

type NameComparison = { kind: 'same' | 'unrelated' } | { kind: 'conflict'; pair: [Named, Named] }

/** Compares the names that two lists give to the same IDs. People change names, so one common word is enough. */
function compareNames(a: Named[], b: Named[]): NameComparison {
  const splitWords = ({ name }: Named): string[] =>
    toGroupKey(name)
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .match(/\p{L}{2,}/gu) ?? [name]
  const byId = groupBy(b, ({ id }) => id)
  const pairs = a.flatMap((one) => byId.get(one.id)?.map((other): [Named, Named] => [one, other]) ?? [])
  if (pairs.some(([one, other]) => splitWords(one).some((word) => splitWords(other).includes(word))))
    return { kind: 'same' }
  const pair = pairs.at(-1)
  return pair ? { kind: 'conflict', pair } : { kind: 'unrelated' }
}

/** Throws a UserError if a run would read the IDs of a folder that may hold groups as those of participants. */
export function checkMoodleIds(manifest: ClassManifest, previous: ClassManifest | undefined): void {
  const listNamed = (report: ClassManifest): Named[][] => [
    ...groupBy(
      resolveEntries(report).filter((entry) => isFromMoodle(entry) && !entry.role),
      ({ source }) => source,
    ).values(),
    ...(report.worksheets ?? []).map(listNames),
  ]
  const findConflicts = (lists: Named[][]): [Named, Named][] =>
    lists.flatMap((a, index) =>
      lists.slice(index + 1).flatMap((b) => {
        const comparison = compareNames(a, b)
        return comparison.kind === 'conflict' ? [comparison.pair] : []
      }),
    )
  const getKey = (pair: Named[]): string => JSON.stringify(pair.map(({ source }) => source).sort())
  // The run isn't to blame for a conflict that the report already has.
  const known = new Set(findConflicts(previous ? listNamed(previous) : []).map(getKey))
  const [a, b] = findConflicts(listNamed(manifest)).find((pair) => !known.has(getKey(pair))) ?? []
  if (a && b)
    throw new UserError(
      'ambiguous-learner',
      `${a.name} in ${a.source} and ${b.name} in ${b.source} have the same Moodle ID, so the report is unchanged. ` +
        'If one is a group, pass its worksheet with --worksheet, and check that it lists the groups. ' +
        'If they are the same learner, give them the same name.',
    )
}
