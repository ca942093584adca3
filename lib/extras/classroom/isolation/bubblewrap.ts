import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { findExecutable } from '../../../runtime/process/find-executable.ts'

/** What separates a submission from the rest of the machine. `reason` says why bubblewrap isn't used, and what to do. */
export type Isolation = { kind: 'bubblewrap'; executable: string } | { kind: 'processes'; reason: string }

/** Maps paths in the sandbox to the files or folders on the host that appear there, read-only. */
export type Mounts = Record<string, string>

/** Starts Node.js under bubblewrap to see whether it works: containers and some distributions forbid user namespaces. */
export async function detectIsolation(env: NodeJS.ProcessEnv): Promise<Isolation> {
  const fallBack = (reason: string) => ({ kind: 'processes' as const, reason })
  if (process.platform !== 'linux')
    return fallBack('Isolation needs bubblewrap, so use a Linux machine or virtual machine.')
  const executable = findExecutable('bwrap', env)
  if (executable === undefined)
    return fallBack('Install bubblewrap 0.8 or later, as with `sudo apt install bubblewrap`.')
  try {
    const args = [...buildBubblewrapArgs({}, 2 ** 20), process.execPath, '--eval', '0']
    await promisify(execFile)(executable, args, { env: {}, timeout: 60_000 })
    return { kind: 'bubblewrap', executable }
  } catch (error) {
    const [detail] = ((error as { stderr?: string }).stderr || 'no output').split('\n')
    return fallBack(
      `Bubblewrap failed to start (${detail}). Install version 0.8 or later, and allow user namespaces. ` +
        'On Ubuntu, `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0` allows them.',
    )
  }
}

/**
 * Options for a sandbox without a network, other processes, or any files but Node.js and `mounts`. Only /tmp is
 * writable, and it holds at most `diskBytes`. The command follows these options, and inherits bubblewrap's environment.
 */
export function buildBubblewrapArgs(mounts: Mounts, diskBytes: number): string[] {
  return [
    ['--unshare-all', '--unshare-user', '--disable-userns', '--cap-drop', 'ALL'],
    ['--die-with-parent', '--new-session', '--hostname', 'workbench'],
    ['--proc', '/proc', '--dev', '/dev', '--size', String(diskBytes), '--tmpfs', '/tmp'],
    ...listNodeFiles().map((file) => ['--ro-bind-try', file, file]),
    ...Object.entries(mounts).map(([inside, source]) => ['--ro-bind', source, inside]),
    // Both are in memory, and have no size limit.
    ['--remount-ro', '/dev', '--remount-ro', '/'],
    ['--chdir', '/tmp', '--'],
  ].flat()
}

let nodeFiles: string[] | undefined

/** Lists single files, because a teacher's own may be anywhere, including under /usr. */
function listNodeFiles(): string[] {
  nodeFiles ??= [
    process.execPath,
    ...(process.report.getReport() as { sharedObjects: string[] }).sharedObjects,
    '/etc/ld.so.cache',
    // Debian's Node.js loads some of its built-in modules from here.
    '/usr/share/nodejs',
  ].filter((file) => file.startsWith('/'))
  return nodeFiles
}
