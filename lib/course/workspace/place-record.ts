// A clone's link can be deleted, or lead nowhere after a move, so `start` also records where the workspace is.
import { homedir } from 'node:os'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { ignoreUserError } from '../../common/user-error.ts'
import { getDefaultPlace, isOwnedByLearner } from './clone.ts'
import { ignoreDiskError, readIfExists } from './disk-error.ts'
import { ensureFolder, isFolder, isInside } from './paths.ts'
import { type PlaceRecord, upgradePlaceRecord } from './upgrade-place.ts'
import { writeAtomically } from './user-files.ts'

/** This record moves with the clone. In `.git`, it also survives `git clean`. */
function getInnerPath(clone: string): string {
  return join(clone, isFolder(join(clone, '.git')) ? '.git' : '', '.gossip-workspace.json')
}

/** These outlive the clone, and are needed only for a place other than the default. The first is for a read-only parent. */
function getOuterPaths(clone: string): [inHome: string, besideClone: string] {
  return [
    join(homedir(), '.gossip-workbench', clone.replace(':', ''), 'workspace'),
    join(dirname(clone), `.${basename(clone)}.workspace`),
  ]
}

/** `neighbor` is where the workspace is if it was moved or copied with the clone, and `original` if it wasn't. */
export type RecordedPlace = { neighbor: string; original: string }

function readRecord(path: string, clone: string): RecordedPlace | undefined {
  const text = isOwnedByLearner(path, clone) && ignoreUserError(() => readIfExists(path)?.toString())
  const record = text ? upgradePlaceRecord(text, clone) : undefined
  if (record === undefined) return undefined
  const neighbor = resolve(clone, record.relative)
  // A workspace in the clone goes wherever the clone does.
  return { neighbor, original: isInside(neighbor, clone) ? neighbor : record.absolute }
}

/** The place that this very clone last linked to. */
export function readLinkedPlace(clone: string): RecordedPlace | undefined {
  return readRecord(getInnerPath(clone), clone)
}

function readOuterPlace(clone: string): RecordedPlace | undefined {
  return getOuterPaths(clone).flatMap((path) => readRecord(path, clone) ?? [])[0]
}

export function listRecordedPlaces(clone: string): RecordedPlace[] {
  return [readLinkedPlace(clone), readOuterPlace(clone)].filter((place) => place !== undefined)
}

const isCurrent = (record: RecordedPlace | undefined, place: string): boolean =>
  record?.neighbor === place && record.original === place

export function recordLinkedPlace(clone: string, place: string): void {
  if (!isCurrent(readLinkedPlace(clone), place)) writeRecord(getInnerPath(clone), clone, place)
}

/** Returns whether `start` will find the workspace without the link, even from a new clone. */
export function recordOuterPlace(clone: string, place: string): boolean {
  const isRecorded = (): boolean => {
    const record = readOuterPlace(clone)
    return record ? isCurrent(record, place) : place === getDefaultPlace(clone)
  }
  if (isInside(place, clone)) return true
  for (const path of getOuterPaths(clone).toReversed()) if (!isRecorded()) writeRecord(path, clone, place)
  return isRecorded()
}

function writeRecord(path: string, clone: string, place: string): void {
  const record: PlaceRecord = { relative: relative(clone, place), absolute: place }
  ignoreDiskError(() => {
    ensureFolder(dirname(path))
    writeAtomically(path, `${JSON.stringify(record)}\n`)
  })
}
