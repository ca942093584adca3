import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { HarnessFailure } from '../../common/harness-failure.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { describeExit } from '../process/describe-exit.ts'
import { memoryLimitMb } from '../sandbox/limits.ts'
import { Reaper } from '../sandbox/reaper.ts'
import { getRunnerEnvironment } from '../sandbox/runner-process.ts'
import type { InspectorJob, InspectorMessage, InspectorOutcome } from './ipc.ts'

export type InspectRunOptions = Omit<InspectorJob, 'plan' | 'incarnations' | 'endlessCall'> & {
  /** Contains inspector.cjs. */
  distFolder: string
  onProgress(message: Exclude<InspectorMessage, InspectorOutcome>): void
  /** Registers a cleanup for an interrupted command. */
  onExit(cleanUp: () => void): void
}

/**
 * Repeats a run under a debugger. Node's permission flags deny the inspector, so the process has none. It's a child
 * process because a paused one can't handle Ctrl-C.
 */
export async function inspectRun(
  { plan, events, end }: Trace,
  options: InspectRunOptions,
): Promise<InspectorOutcome> {
  const { distFolder, onProgress, onExit, ...target } = options
  const isEndless = end.kind === 'stuck' || end.kind === 'out-of-memory'
  const endlessCall = isEndless ? { node: end.node, during: end.while, at: end.at } : undefined
  const incarnations = Math.max(plan.nodes.length, events.filter(({ kind }) => kind === 'start').length)
  const args = [`--max-old-space-size=${4 * memoryLimitMb}`, path.join(distFolder, 'inspector.cjs')]
  const child = spawn(process.execPath, args, { env: getRunnerEnvironment(), windowsHide: true })
  const reaper = new Reaper(process.platform)
  reaper.watch(child.pid)
  const stop = () => {
    child.kill('SIGKILL')
    reaper.close()
  }
  onExit(stop)

  let outcome: InspectorOutcome | undefined
  let stderr = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text
  })
  createInterface(child.stdout).on('line', (line) => {
    const message = JSON.parse(line) as InspectorMessage
    if (message.kind === 'waiting' || message.kind === 'attached') onProgress(message)
    else outcome = message
  })
  // The exit status below reports the cause of a failed write.
  child.stdin.on('error', () => {})
  child.stdin.end(JSON.stringify({ ...target, plan, incarnations, endlessCall } satisfies InspectorJob))
  const [code, signal] = await once(child, 'close').finally(stop)
  if (outcome !== undefined) return outcome
  if (isEndless) return { kind: 'finished' }
  throw new HarnessFailure(`The inspector process ${describeExit(code, signal)}.\n${stderr.trim()}`)
}
