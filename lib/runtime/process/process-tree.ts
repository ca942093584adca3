import { readdirSync, readFileSync } from 'node:fs'
import { attempt } from 'es-toolkit/util'

/** `cpuMs` includes the children that have exited. `residentBytes` counts a shared page once per process. */
export type TreeUsage = { cpuMs: number; residentBytes: number }

/** Lists a process and its descendants. Outside Linux, lists only the process. */
export function listProcessTree(pid: number): number[] {
  const tree = [pid]
  // A process can exit at any time, so each read may fail.
  for (const parent of tree)
    for (const thread of attempt(() => readdirSync(`/proc/${parent}/task`))[1] ?? []) {
      const [, children] = attempt(() => readFileSync(`/proc/${parent}/task/${thread}/children`, 'utf8'))
      tree.push(...(children?.match(/\d+/g) ?? []).map(Number))
    }
  return tree
}

/** Sums the usage of a process and its descendants. Returns zeros outside Linux. */
export function readTreeUsage(pid: number): TreeUsage {
  const total = { cpuMs: 0, residentBytes: 0 }
  for (const member of listProcessTree(pid)) {
    const usage = readProcessUsage(member)
    if (usage === undefined) continue
    total.cpuMs += usage.ownCpuMs + usage.reapedCpuMs
    total.residentBytes += usage.residentBytes
  }
  return total
}

/** `reapedCpuMs` is the CPU time of the children that the process has waited for. */
type ProcessUsage = { ownCpuMs: number; reapedCpuMs: number; residentBytes: number }

/** Returns undefined if the process is gone, and outside Linux. */
export function readProcessUsage(pid: number): ProcessUsage | undefined {
  const [, stat] = attempt(() => readFileSync(`/proc/${pid}/stat`, 'utf8'))
  return stat === null ? undefined : parseProcessStat(stat)
}

/** Source: proc_pid_stat(5). */
export function parseProcessStat(stat: string): ProcessUsage {
  // The fields follow the parenthesized command name, which may contain anything.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  const [user = 0, system = 0, reapedUser = 0, reapedSystem = 0] = fields.slice(11, 15).map(Number)
  return {
    ownCpuMs: (user + system) * 10,
    reapedCpuMs: (reapedUser + reapedSystem) * 10,
    residentBytes: Number(fields[21] ?? 0) * 4096,
  }
}
