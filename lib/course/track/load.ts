import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { ContentError } from './content-error.ts'
import { readReadme } from './readme.ts'
import { findPackageRoot } from './root.ts'
import { isOptional, type Subtrack, type Task } from './task.ts'
import { readTaskSettings, settingsFile } from './task-settings.ts'

export type Track = {
  /** Includes the optional subtracks. */
  subtracks: Subtrack[]
  tasks: Task[]
  /** Kept out of `tasks` so that progress totals exclude them by default. */
  optional: Task[]
}

/** Loads `<root>/exercises`. Keep this fast: `workbench list` waits for it. */
export function loadTrack(root = findPackageRoot()): Track {
  const exercises = join(root, 'exercises')
  const track: Track = { subtracks: [], tasks: [], optional: [] }
  for (const subtrackFolder of listNumberedFolders(exercises, { minNumber: 0 })) {
    const subtrack = loadSubtrack(subtrackFolder)
    track.subtracks.push(subtrack)
    const allowGaps = isOptional({ subtrack })
    for (const taskFolder of listNumberedFolders(subtrackFolder.folder, { allowGaps }))
      addTask(track, loadTask(taskFolder, subtrack))
  }
  if (track.tasks.length === 0) throw new ContentError(exercises, 'no tasks found.')
  return track
}

/** Returns required and optional tasks in track order. */
export function allTasks({ tasks, optional }: Pick<Track, 'tasks' | 'optional'>): Task[] {
  return [...tasks, ...optional].sort((a, b) => a.subtrack.number - b.subtrack.number)
}

type NumberedFolder = { folder: string; number: number; slug: string }

/** Lists `<number>-<slug>` folders in numeric order. Optional subtracks allow gaps, to reserve numbers for future tasks. */
function listNumberedFolders(parent: string, { minNumber = 1, allowGaps = false } = {}): NumberedFolder[] {
  const folders: NumberedFolder[] = []
  for (const entry of readdirSync(parent, { withFileTypes: true })) {
    const match = /^(\d+)-([a-z0-9-]+)$/.exec(entry.name)
    if (match === null || !entry.isDirectory()) continue
    folders.push({ folder: join(parent, entry.name), number: Number(match[1]), slug: String(match[2]) })
  }
  folders.sort((a, b) => a.number - b.number)
  if (allowGaps) return folders
  const first = folders[0]?.number === minNumber ? minNumber : 1
  for (const [index, { folder, number }] of folders.entries()) {
    if (number !== index + first)
      throw new ContentError(folder, `numbers must be consecutive. Expected ${index + first}.`)
  }
  return folders
}

function loadSubtrack({ folder, number, slug }: NumberedFolder): Subtrack {
  return { number, slug, title: readReadme(folder, `${number}.`).title }
}

function loadTask({ folder, number: position, slug }: NumberedFolder, subtrack: Subtrack): Task {
  const number = `${subtrack.number}.${position}`
  const { title } = readReadme(folder, number)
  return { number, slug, title, ...readTaskSettings(folder), subtrack, folder }
}

/** Learners can skip optional tasks, so only tasks in the same subtrack may depend on them. */
function addTask(track: Track, task: Task): void {
  const file = settingsFile(task.folder)
  const eligible = allTasks(track).filter((other) => !isOptional(other) || other.subtrack === task.subtrack)
  for (const number of task.builds) {
    if (!eligible.some((other) => other.number === number))
      throw new ContentError(file, `${number} must be an earlier, required task.`)
  }
  const duplicate = allTasks(track).find(({ slug }) => slug === task.slug)
  if (duplicate !== undefined)
    throw new ContentError(task.folder, `${duplicate.folder} already uses the slug "${task.slug}".`)
  ;(isOptional(task) ? track.optional : track.tasks).push(task)
}
