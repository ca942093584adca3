import type { ChildProcess, SpawnOptions } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { spawn, spawnSync } from 'cross-spawn'

// A group is a process and its descendants: a process group on POSIX, and a process tree on Windows. Its ID is the
// argument for `process.kill`.

const isWindows = process.platform === 'win32'

/** Windows reuses a PID as soon as its process exits, so only these groups are safe to kill there. */
const liveGroups = new Set<number>()

/** Starts a program as the leader of a new group. On Windows, the program can also be a batch file. */
export function spawnGroup(program: string, args: string[], options: SpawnOptions): ChildProcess {
  const child = spawn(program, args, { ...options, detached: !isWindows, windowsHide: true })
  const group = getGroupId(child)
  if (group !== undefined) {
    liveGroups.add(group)
    child.once('exit', () => liveGroups.delete(group))
  }
  return child
}

/** Undefined if the program failed to start. */
export function getGroupId({ pid }: ChildProcess): number | undefined {
  return pid === undefined || isWindows ? pid : -pid
}

/** Kills a group without blocking the event loop, which would distort the timing of a run. */
export async function killGroup(group: number | undefined): Promise<void> {
  if (group === undefined) return
  if (needsTaskkill(group)) await once(spawn(...buildTaskkill([group])), 'exit').catch(() => {})
  signalGroup(group, 'SIGKILL')
}

/** For exit handlers, which can't wait. */
export function killGroupsSync(groups: Iterable<number | undefined>): void {
  const ids = [...groups].filter((group) => group !== undefined)
  if (ids.some(needsTaskkill)) spawnSync(...buildTaskkill(ids.filter(needsTaskkill)))
  for (const group of ids) signalGroup(group, 'SIGKILL')
}

/** On Windows, only SIGKILL works, and it reaches only the leader. */
export function signalGroup(group: number | undefined, name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
  if (group === undefined || (isWindows && !liveGroups.has(group))) return
  try {
    process.kill(group, name)
  } catch {
    // The group has already exited.
  }
}

const needsTaskkill = (group: number) => isWindows && liveGroups.has(group)

function buildTaskkill(groups: number[]): [string, string[], SpawnOptions] {
  const program = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'taskkill.exe')
  const targets = groups.flatMap((group) => ['/pid', String(group)])
  return [program, ['/f', '/t', ...targets], { stdio: 'ignore', windowsHide: true }]
}
