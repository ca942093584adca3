import { readdirSync, readFileSync } from 'node:fs'
import { cpus } from 'node:os'

/** Long enough to average out a burst of compilation or garbage collection. */
const windowMs = 2000
/** Without scheduler statistics, nodes count as starved while the machine is idle for less than this fraction. */
const minIdleFraction = 0.05

/** Cumulative counters. `threads` is undefined outside Linux. */
export type CpuSample = {
  at: number
  /** The time that each thread has spent waiting for a CPU, by thread ID. */
  threads: Map<string, { group: number; waitedMs: number }> | undefined
  idleMs: number
  totalMs: number
}

/** The fraction of the interval that the most starved process group spent waiting for a CPU. */
export function computeStarvation(before: CpuSample, after: CpuSample): number {
  if (after.threads === undefined)
    return after.idleMs - before.idleMs < minIdleFraction * (after.totalMs - before.totalMs) ? 1 : 0
  const waits = new Map<number, number>()
  for (const [id, { group, waitedMs }] of after.threads)
    waits.set(group, (waits.get(group) ?? 0) + waitedMs - (before.threads?.get(id)?.waitedMs ?? 0))
  return Math.min(1, Math.max(0, ...waits.values()) / (after.at - before.at))
}

/**
 * Measures whether the nodes get enough CPU time. They can starve while the workbench's own event loop is on time,
 * because schedulers favor processes that mostly sleep. Returns a function that stops sampling and returns the samples.
 */
export function monitorStarvation(
  getGroups: () => (number | undefined)[],
  now: () => number,
): () => number[] {
  const sample = (): CpuSample => {
    const times = cpus().map((cpu) => cpu.times)
    return {
      at: now(),
      threads: readThreads(new Set(getGroups().map((group) => Math.abs(group ?? Number.NaN)))),
      idleMs: times.reduce((sum, { idle }) => sum + idle, 0),
      totalMs: times.reduce((sum, { user, nice, sys, idle, irq }) => sum + user + nice + sys + idle + irq, 0),
    }
  }
  let previous = sample()
  const samples: number[] = []
  const timer = setInterval(() => {
    const current = sample()
    samples.push(computeStarvation(previous, current))
    previous = current
  }, windowMs).unref()
  return () => {
    clearInterval(timer)
    return samples
  }
}

/** Covers whole process groups, because a node may be a wrapper script or do its work on other threads. */
function readThreads(groups: Set<number>): CpuSample['threads'] {
  const threads: CpuSample['threads'] = new Map()
  for (const pid of process.platform === 'linux' ? readdirSync('/proc') : []) {
    if (!/^\d+$/.test(pid)) continue
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
      // The command name is in parentheses and may contain spaces. See proc(5).
      const group = Number(stat.slice(stat.lastIndexOf(')')).split(' ')[3])
      for (const id of groups.has(group) ? readdirSync(`/proc/${pid}/task`) : []) {
        const waitedNs = readFileSync(`/proc/${pid}/task/${id}/schedstat`, 'utf8').split(' ')[1]
        threads.set(id, { group, waitedMs: Number(waitedNs) / 1e6 })
      }
    } catch {
      // The process has exited, or the kernel keeps no scheduler statistics.
    }
  }
  return threads.size > 0 ? threads : undefined
}
