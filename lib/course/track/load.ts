import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parseFrontMatter, requireField } from './front-matter.ts'
import { isOptional, type Subtrack, type Task, type TaskLevel } from './task.ts'

/** All there is to learn, in order. */
export type Track = {
  /** With those of the optional tasks, if there are any. */
  subtracks: Subtrack[]
  tasks: Task[]
  /** Offered before and after the track, and not among its tasks: so nothing counts them that does not mean to. */
  optional: Task[]
}

/**
 * Reads `<root>/exercises`. A folder that is not as it should be is our own mistake, so it throws and names the
 * file. Quick, because `workbench list` waits for it.
 */
export function loadTrack(root: string): Track {
  const exercises = join(root, 'exercises')
  const track: Track = { subtracks: [], tasks: [], optional: [] }
  for (const place of numberedFolders(exercises, { mayBeginAt: 0 })) {
    const subtrack = loadSubtrack(place)
    track.subtracks.push(subtrack)
    const mayHaveGaps = isOptional({ subtrack })
    for (const inner of numberedFolders(place.folder, { mayHaveGaps }))
      addTask(track, loadTask(inner, subtrack))
  }
  if (track.tasks.length === 0) throw new Error(noTasks(exercises))
  return track
}

/** Whatever can be shown, written and graded, in order. */
export function allTasks({ tasks, optional }: Pick<Track, 'tasks' | 'optional'>): Task[] {
  return [...tasks, ...optional].sort((one, other) => one.subtrack.number - other.subtrack.number)
}

type Place = { folder: string; number: number; slug: string }

/**
 * Folders named `<number>-<slug>`, by number. Others, such as `study/`, hold something else. Optional tasks keep their
 * numbers while others are still to come, so there may be gaps among them.
 */
function numberedFolders(parent: string, { mayBeginAt = 1, mayHaveGaps = false } = {}): Place[] {
  const places: Place[] = []
  for (const entry of readdirSync(parent, { withFileTypes: true })) {
    const match = /^(\d+)-([a-z0-9-]+)$/.exec(entry.name)
    if (match === null || !entry.isDirectory()) continue
    places.push({ folder: join(parent, entry.name), number: Number(match[1]), slug: String(match[2]) })
  }
  places.sort((a, b) => a.number - b.number)
  if (mayHaveGaps) return places
  const first = places[0]?.number === mayBeginAt ? mayBeginAt : 1
  for (const [index, place] of places.entries()) {
    if (place.number !== index + first) throw new Error(outOfOrder(place.folder, index + first))
  }
  return places
}

function loadSubtrack({ folder, number, slug }: Place): Subtrack {
  const file = join(folder, 'subtrack.md')
  const head = parseFrontMatter(readFileSync(file, 'utf8'), file, ['title'])
  return { number, slug, title: requireField(head, 'title', file) }
}

function loadTask({ folder, number, slug }: Place, subtrack: Subtrack): Task {
  const file = join(folder, 'task.md')
  const head = parseFrontMatter(readFileSync(file, 'utf8'), file, taskFields)
  return {
    number: `${subtrack.number}.${number}`,
    slug,
    title: requireField(head, 'title', file),
    level: levelOf(requireField(head, 'level', file), file),
    subtrack,
    builds: head.fields.get('builds')?.split(/,\s*/) ?? [],
    folder,
  }
}

/** The fields a `task.md` may have in its head. */
export const taskFields = ['title', 'level', 'builds'] as const

/** Nothing in the track builds on an optional task, which may be left out; those of the same part may. */
function addTask(track: Track, task: Task): void {
  const file = join(task.folder, 'task.md')
  const ground = allTasks(track).filter((one) => !isOptional(one) || one.subtrack === task.subtrack)
  for (const number of task.builds) {
    if (!ground.some((one) => one.number === number)) throw new Error(notEarlier(file, number))
  }
  const twin = allTasks(track).find(({ slug }) => slug === task.slug)
  if (twin !== undefined) throw new Error(sameSlug(task.folder, twin.folder))
  ;(isOptional(task) ? track.optional : track.tasks).push(task)
}

function levelOf(text: string, file: string): TaskLevel {
  switch (text) {
    case 'beginner':
    case 'intermediate':
    case 'advanced':
      return text
    default:
      throw new Error(noSuchLevel(file, text))
  }
}

const noTasks = (folder: string) => `${folder} holds no tasks.`
const outOfOrder = (folder: string, number: number) =>
  `${folder}: folders are numbered from 1 without gaps, so this one should be ${number}-….`
const noSuchLevel = (file: string, level: string) =>
  `${file}: the level is beginner, intermediate or advanced, not "${level}".`
const notEarlier = (file: string, number: string) =>
  `${file} builds on ${number}, which is no earlier task of the track. (Nothing in it builds on an optional one.)`
const sameSlug = (folder: string, other: string) =>
  `${folder} and ${other} have the same name: "${basename(folder).replace(/^\d+-/, '')}" must mean one task.`
