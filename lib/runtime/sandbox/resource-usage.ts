import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { parseProcessStat } from '../process/process-tree.ts'

export type ResourceUsage = { cpuMs: number; residentBytes: number }

/** Starting `ps` costs far more than reading a file, so a pause limits how often it runs. */
const pauseBeforePsMs = 200

/**
 * Asks the operating system about a runner. Returns undefined on Windows, or if the process is gone. A runner in an
 * infinite loop could report on itself only from a worker thread, and a worker can escape Node's permission model.
 */
export async function readResourceUsage(pid: number | undefined): Promise<ResourceUsage | undefined> {
  if (pid === undefined || process.platform === 'win32') return undefined
  try {
    const { ownCpuMs, residentBytes } = parseProcessStat(await readFile(`/proc/${pid}/stat`, 'utf8'))
    return { cpuMs: ownCpuMs, residentBytes }
  } catch {
    // macOS has no /proc.
    return runPs(pid).then(parsePsOutput, () => undefined)
  }
}

async function runPs(pid: number): Promise<string> {
  await sleep(pauseBeforePsMs, undefined, { ref: false })
  const args = ['-o', 'time=', '-o', 'rss=', '-p', `${pid}`]
  const { stdout } = await promisify(execFile)('/bin/ps', args, { env: {}, timeout: 30_000 })
  return stdout
}

/** The CPU time looks like 1:02.50 on macOS, and like 00:01:02 in POSIX. */
export function parsePsOutput(output: string): ResourceUsage | undefined {
  const [, time, kilobytes] = /^([\d:.]+) +(\d+)$/.exec(output.trim()) ?? []
  if (time === undefined) return undefined
  const seconds = time.split(':').reduce((total, part) => total * 60 + Number(part), 0)
  return { cpuMs: Math.round(seconds * 1000), residentBytes: Number(kilobytes) * 1024 }
}
