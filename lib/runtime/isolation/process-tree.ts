import { readdirSync, readFileSync } from 'node:fs'

/** `cpuMs` includes the children that have exited. `residentBytes` counts a shared page once per process. */
export type TreeUsage = { cpuMs: number; residentBytes: number }

/** Lists a process and its descendants. Outside Linux, lists only the process. */
function listProcessTree(pid: number): number[] {
  const tree = [pid]
  for (const parent of tree)
    for (const thread of tryRead(() => readdirSync(`/proc/${parent}/task`)) ?? []) {
      const children = tryRead(() => readFileSync(`/proc/${parent}/task/${thread}/children`, 'utf8'))
      tree.push(...(children?.match(/\d+/g) ?? []).map(Number))
    }
  return tree
}

/** Sums the usage of a process and its descendants. Returns zeros outside Linux. Source: proc_pid_stat(5). */
export function readTreeUsage(pid: number): TreeUsage {
  const usage = { cpuMs: 0, residentBytes: 0 }
  for (const member of listProcessTree(pid)) {
    const stat = tryRead(() => readFileSync(`/proc/${member}/stat`, 'utf8')) ?? ''
    // The fields follow the parenthesized command name, which may contain anything.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    for (const ticks of fields.slice(11, 15)) usage.cpuMs += Number(ticks) * 10
    usage.residentBytes += Number(fields[21] ?? 0) * 4096
  }
  return usage
}

/** A process can exit at any time. */
function tryRead<Result>(read: () => Result): Result | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
