import { existsSync } from 'node:fs'
import { relative } from 'node:path'
import type { MoveObstacle } from '../../../course/workspace/move.ts'

const moveByHand = 'Move it yourself, and then run `npx workbench start --workspace <its new path>`.'

export function describeBlockedMove(folder: string, obstacle: MoveObstacle): string {
  return `Can't move your workspace out of reach of Git and npm, so it's still in ${folder}. ${describeObstacle(folder, obstacle)}`
}

function describeObstacle(folder: string, obstacle: MoveObstacle): string {
  switch (obstacle.kind) {
    case 'tracked':
      return `The clone's Git repository may be tracking its files. ${moveByHand}`
    case 'other-file-system':
      return `${obstacle.place} is on another file system. ${moveByHand}`
    case 'unrecorded':
      return "Its new place can't be noted beside the clone or in your home folder. Free some space, or fix their permissions."
    case 'lost-reference':
      return (
        `${relative(folder, obstacle.file)} uses "${obstacle.target}", which it wouldn't find after the move. ` +
        'Copy or install that into the workspace, and run `npx workbench start` again.'
      )
    case 'disk-error':
      return `${obstacle.path}: ${describeErrorCode(obstacle.code)}. Fix that, and run \`npx workbench start\` again.`
  }
}

export function describeLinkFailure(path: string, target: string, code: string): string {
  const cause = existsSync(path) ? 'something else is there' : describeErrorCode(code)
  return `Your workspace is ${target}. Can't make ${path} a link to it: ${cause}.`
}

const errorDescriptions: Record<string, string> = {
  EACCES: 'permission denied',
  EPERM: 'the system does not permit it',
  EROFS: 'the disk is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk is full',
  EBUSY: 'it is in use, or a mount point',
}

const describeErrorCode = (code: string): string => errorDescriptions[code] ?? code
