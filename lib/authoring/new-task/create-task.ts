import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { allTasks, loadTrack, type Track } from '../../course/track/load.ts'
import { buildTaskScaffold } from './scaffold.ts'

/** Writes the scaffold of a new task and returns its files, relative to `root`. */
export function createTask(root: string, number: string, slug: string): string[] {
  const folder = resolveNewTaskFolder(root, loadTrack(root), number, slug)
  const files = buildTaskScaffold(root, { folder, number, title: toTitleCase(slug) })
  if (files.size === 0)
    throw new UserError('no-template', "Can't add tasks to an installed package. Clone the repository first.")
  const existing = [...files.keys()].find((file) => existsSync(file))
  if (existing !== undefined)
    throw new UserError(
      'file-exists',
      `${path.relative(root, existing)} already exists. Move it or choose another name.`,
    )
  for (const [file, text] of files) {
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  return [...files.keys()].map((file) => path.relative(root, file))
}

function resolveNewTaskFolder(root: string, track: Track, number: string, slug: string): string {
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(slug))
    throw new UserError('bad-name', `Invalid task name "${slug}". Use kebab-case, such as unique-ids.`)
  const part = track.subtracks.find((subtrack) => number.startsWith(`${subtrack.number}.`))
  if (part === undefined) {
    const parts = track.subtracks.map((subtrack) => subtrack.number).join(', ')
    throw new UserError(
      'no-part',
      `Task "${number}" must start with the number of an existing part (${parts}). ` +
        'To add a part, create its folder in exercises/, with a README.md file.',
    )
  }
  const tasks = allTasks(track)
  let position = 1
  while (tasks.some((task) => task.number === `${part.number}.${position}`)) position++
  const next = `${part.number}.${position}`
  if (number !== next)
    throw new UserError('not-next', `Tasks are numbered consecutively. Use ${next} instead of ${number}.`)
  const duplicate = tasks.find((task) => task.slug === slug)
  if (duplicate !== undefined)
    throw new UserError(
      'name-taken',
      `Task ${duplicate.number} is already named ${slug}. Choose another name.`,
    )
  return path.join(root, 'exercises', `${part.number}-${part.slug}`, `${position}-${slug}`)
}

function toTitleCase(slug: string): string {
  return slug.replace(/(^|-)(.)/g, (_, hyphen, letter) => `${hyphen && ' '}${letter.toUpperCase()}`)
}
