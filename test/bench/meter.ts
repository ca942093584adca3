import { type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import { listProcessTree, readProcessUsage } from '../../lib/runtime/process/process-tree.ts'

const sampleEveryMs = 20

export type MeterResult = {
  cpuMs: number
  /** The peak of the tree's summed RSS, which counts a shared page once per process. */
  peakBytes: number
  wallMs: number
  stdout: string
  /** The exit code, or null if a signal ended the command. */
  status: number | null
}

/** Runs a command, and measures its whole process tree. The command's stderr passes through. */
export async function meter(
  command: string,
  args: readonly string[],
  options: Omit<SpawnOptions, 'stdio'> = {},
): Promise<MeterResult> {
  const startedAt = performance.now()
  const child = spawn(command, args, { ...options, stdio: ['ignore', 'pipe', 'inherit'] })
  let stdout = ''
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    stdout += chunk
  })
  await once(child, 'spawn')
  const stopMeter = meterProcessTree(child.pid as number)
  const [status] = (await once(child, 'close')) as [number | null]
  return { ...stopMeter(), wallMs: performance.now() - startedAt, stdout, status }
}

/**
 * Measures a process and its descendants, until the returned function is called. Linux only.
 *
 * The workbench often exits without waiting for the runners that it kills, so the kernel never adds their CPU time to
 * its own. This samples each process instead, and misses only what a process uses after its last sample.
 */
export function meterProcessTree(rootPid: number): () => Pick<MeterResult, 'cpuMs' | 'peakBytes'> {
  if (process.platform !== 'linux') throw new Error('This benchmark reads /proc, so it needs Linux.')
  const cpuMsByPid = new Map<number, number>()
  let peakBytes = 0

  function sample(): void {
    let residentBytes = 0
    for (const pid of listProcessTree(rootPid)) {
      const usage = readProcessUsage(pid)
      if (usage === undefined) continue
      cpuMsByPid.set(pid, usage.ownCpuMs)
      residentBytes += usage.residentBytes
    }
    peakBytes = Math.max(peakBytes, residentBytes)
  }

  const sampler = setInterval(sample, sampleEveryMs).unref()
  return () => {
    clearInterval(sampler)
    return { cpuMs: [...cpuMsByPid.values()].reduce((total, ms) => total + ms, 0), peakBytes }
  }
}
