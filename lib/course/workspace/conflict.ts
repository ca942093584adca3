// If a clone's `gossip-workspace` doesn't lead to its workspace, the learner's editor and the grader may use different files.
import { existsSync, globSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { UserError } from '../../common/user-error.ts'
import { readRegularFile } from './disk-error.ts'
import { resolveLinks } from './paths.ts'

export function createStaleLinkError(clone: string, link: string, workspace: string): UserError {
  const target = resolveLinks(link)
  const lines = [
    `${link} links to ${target}, but this clone's workspace is ${workspace}.`,
    `To link it there, run \`npx workbench start\` in ${clone}. That changes no program, so copy any that you saved through the link.`,
    `To keep the link, add \`--workspace ${quoteForShell(target)}\`.`,
  ]
  return new UserError('stale-link', lines.join('\n'), 3)
}

const maxListedFiles = 5

/** Throws a UserError if the real folder `stray`, which has the link's name, holds a program. */
export function rejectStrayPrograms(stray: string, workspace: string): void {
  const programs = globSync('**/*.{ts,js,go}', { cwd: stray, exclude: ['**/node_modules'] }).sort()
  if (programs.length === 0) return
  const differences = programs.flatMap((name) => {
    const own = readRegularFile(join(workspace, name))
    if (own === undefined) return [`  ${name} isn't in the workspace`]
    return readRegularFile(join(stray, name))?.equals(own) ? [] : [`  ${name} differs from the workspace's`]
  })
  let spare = `${workspace}-copy`
  while (existsSync(spare)) spare += '-copy'
  const lines = [
    `${stray} should be a link to your workspace, but it's a separate folder.`,
    `Your progress and your programs are in ${workspace}.`,
    differences.length === 0 ? "The separate folder's programs are the same." : 'In the separate folder:',
    ...differences.slice(0, maxListedFiles),
    ...(differences.length > maxListedFiles ? [`  and ${differences.length - maxListedFiles} more`] : []),
    'Copy any work that you want into the workspace. Then set the folder aside, and restore the link:',
    `  cd ${quoteForShell(dirname(stray))} && mv ${basename(stray)} ${quoteForShell(spare)} && npx workbench start`,
  ]
  throw new UserError('two-workspaces', lines.join('\n'), 3)
}
