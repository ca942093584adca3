import { readdirSync, readFileSync } from 'node:fs'

// What Linux knows about another process.

/** Milliseconds of CPU that all its threads have used, in steps of ten. */
export function cpuMs(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? []
  return 10 * (Number(fields[11]) + Number(fields[12]))
}

/** Milliseconds of CPU that its main thread has used: the one that a key has to wait for. */
export function mainThreadMs(pid: number): number {
  return Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, 'utf8'), 10) / 1e6
}

/** The process and its descendants. */
export function family(pid: number): number[] {
  const children = whileAlive(() =>
    readdirSync(`/proc/${pid}/task`)
      .map((id) => readFileSync(`/proc/${pid}/task/${id}/children`, 'utf8'))
      .join(' '),
  )
  return [pid, ...(children.match(/\d+/g) ?? []).map(Number).flatMap(family)]
}

/** Megabytes that these processes have in memory. Pages that they share count in each. */
export function residentMb(pids: number[]): number {
  const kibibytes = (pid: number) =>
    Number(/^VmRSS:\s*(\d+)/m.exec(whileAlive(() => readFileSync(`/proc/${pid}/status`, 'utf8')))?.[1] ?? 0)
  return Math.round((pids.reduce((sum, pid) => sum + kibibytes(pid), 0) * 1024) / 1e6)
}

function whileAlive(read: () => string): string {
  try {
    return read()
  } catch {
    return ''
  }
}
