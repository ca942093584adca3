// A workspace that `start` couldn't move may be inside the installation, so never advise deleting or replacing that folder.
import { isClone } from './inspect-build.ts'

/** `npm ci` alone isn't enough: with ignore-scripts=true, it doesn't build. */
export function adviseRebuild(root: string, command: 'npm ci && npm run build' | 'npm run build'): string {
  return `Run \`${command}\` in ${root}, then try again. That keeps your programs and progress.`
}

/** How to restore a damaged or missing file of the installation. */
export function adviseRestore(root: string, part: 'build' | 'course'): string {
  if (!isClone(root)) return "Restore that file from the workbench's tarball."
  return part === 'build'
    ? adviseRebuild(root, 'npm ci && npm run build')
    : `Fix this course file. To see what was changed or added, run \`git status\` in ${root}.`
}
