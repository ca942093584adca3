import { describeExit } from '../../../runtime/process/describe-exit.ts'
import { getGroupId, killGroupsSync, spawnGroup } from '../../../runtime/process/process-group.ts'
import { readTreeUsage } from '../../../runtime/process/process-tree.ts'
import { Reaper } from '../../../runtime/sandbox/reaper.ts'

/** Totals for a process and all of its descendants. Outside Linux, `cpuMs` limits elapsed time, and memory isn't limited. */
export type ProcessBudget = { cpuMs: number; memoryBytes: number; outputBytes: number; elapsedMs: number }

export type BudgetedRun =
  | { kind: 'finished'; stdout: string }
  | { kind: 'over-budget'; resource: 'cpu' | 'memory' | 'output' }
  /** It crashed, was killed, or ran out of `elapsedMs`. The cause may be the machine. */
  | { kind: 'failed'; detail: string }

const tickMs = 100

/** Runs an untrusted command with only the variables in `env`, and kills its process group when it ends. Never rejects. */
export function runWithBudget(
  command: string[],
  budget: ProcessBudget,
  { cwd, env, signal }: { cwd: string; env: NodeJS.ProcessEnv; signal: AbortSignal },
): Promise<BudgetedRun> {
  const [program = '', ...args] = [...limitEachProcess(budget), ...command]
  const child = spawnGroup(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] })
  const group = getGroupId(child)
  const reaper = new Reaper(process.platform)
  reaper.watch(group)
  return new Promise((resolve) => {
    let isSettled = false
    const settle = (result: BudgetedRun) => {
      if (isSettled) return
      isSettled = true
      clearInterval(watchdog)
      signal.removeEventListener('abort', abort)
      killGroupsSync([group])
      reaper.close()
      child.stdout?.destroy()
      child.stderr?.destroy()
      resolve(result)
    }
    const abort = () => settle({ kind: 'failed', detail: 'it was interrupted' })
    signal.addEventListener('abort', abort)

    const chunks: Buffer[] = []
    let outputBytes = 0
    const countOutput = (chunk: Buffer) => {
      outputBytes += chunk.length
      if (outputBytes > budget.outputBytes) settle({ kind: 'over-budget', resource: 'output' })
    }
    child.stdout?.on('data', (chunk: Buffer) => chunks.push(chunk)).on('data', countOutput)
    child.stderr?.on('data', countOutput)

    // Counting ticks leaves out the time that this process, or the whole machine, was suspended.
    let elapsedMs = 0
    const watchdog = setInterval(() => {
      elapsedMs += tickMs
      const { cpuMs, residentBytes } =
        process.platform === 'linux' ? readTreeUsage(child.pid ?? 0) : { cpuMs: elapsedMs, residentBytes: 0 }
      if (residentBytes > budget.memoryBytes) settle({ kind: 'over-budget', resource: 'memory' })
      else if (cpuMs > budget.cpuMs) settle({ kind: 'over-budget', resource: 'cpu' })
      else if (elapsedMs > budget.elapsedMs) settle({ kind: 'failed', detail: 'it stalled' })
    }, tickMs)

    child.on('error', (error) => settle({ kind: 'failed', detail: `it didn't start (${error.message})` }))
    child.on('close', (code, exitSignal) =>
      settle(
        code === 0
          ? { kind: 'finished', stdout: Buffer.concat(chunks).toString() }
          : { kind: 'failed', detail: `it ${describeExit(code, exitSignal)}` },
      ),
    )
  })
}

/** A command prefix that disables core dumps, and caps what one process can allocate between two ticks. */
function limitEachProcess({ memoryBytes }: ProcessBudget): string[] {
  if (process.platform === 'win32') return []
  return ['/bin/sh', '-c', `ulimit -c 0; ulimit -d ${(2 * memoryBytes) / 1024}; exec "$@"`, 'sh']
}
