import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { allTasks, loadTrack, type Track } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { buildTaskScaffold } from '../../course/track/scaffold.ts'
import type { Task } from '../../course/track/task.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Invocation } from '../command.ts'

export async function run({ args: [number = '', slug = ''], context }: Invocation): Promise<number> {
  const root = findPackageRoot()
  const folder = folderFor(root, loadTrack(root), number, slug)
  const files = buildTaskScaffold(root, { folder, number, title: titleOf(slug) })
  if (files.size === 0) throw new UserError('no-template', noTemplate)
  const there = [...files.keys()].find((file) => existsSync(file))
  if (there !== undefined) throw new UserError('file-exists', fileExists(path.relative(root, there)))
  for (const [file, text] of files) {
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  context.print(...[...files.keys()].map((file) => path.relative(root, file)), '', whatNext(number))
  return 0
}

/** Tasks are numbered without gaps, so a new one takes the first free number of its part. */
function folderFor(root: string, track: Track, number: string, slug: string): string {
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(slug)) throw new UserError('bad-name', badName(slug))
  const part = track.subtracks.find((one) => number.startsWith(`${one.number}.`))
  if (part === undefined) throw new UserError('no-part', noPart(number, track))
  const tasks = allTasks(track)
  let place = 1
  while (tasks.some((task) => task.number === `${part.number}.${place}`)) place++
  const next = `${part.number}.${place}`
  if (number !== next) throw new UserError('not-next', notNext(number, next))
  const twin = tasks.find((task) => task.slug === slug)
  if (twin !== undefined) throw new UserError('name-taken', nameTaken(twin))
  return path.join(root, 'exercises', `${part.number}-${part.slug}`, `${place}-${slug}`)
}

/** "Unique Ids" for "unique-ids" */
function titleOf(slug: string): string {
  return slug.replace(/(^|-)(.)/g, (_, hyphen, letter) => `${hyphen && ' '}${letter.toUpperCase()}`)
}

const noTemplate =
  'New tasks are made in the repository of the workbench, and this is an installed package: clone it and run the command there.'
const badName = (slug: string) =>
  `"${slug}" can't be the name of a task: use lower-case letters, digits and hyphens, as in unique-ids.`
const noPart = (number: string, { subtracks }: Track) =>
  `"${number}" is in no part of the track, which has ${subtracks.map((part) => part.number).join(', ')}: a new part needs a folder with a subtrack.md first.`
const notNext = (number: string, next: string) =>
  `A new task can't be ${number}, because tasks are numbered without gaps: the next one there is ${next}.`
const nameTaken = ({ slug, number }: Task) => `Task ${number} is called ${slug} already: choose another name.`
const fileExists = (file: string) =>
  `${file} is there already, and nothing was written: move it away, or choose another name.`
const whatNext = (number: string) =>
  `Task ${number} works as it stands. \`npm run build && node dist/workbench.js dev check --task ${number}\` says what is still missing.`
