import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { extname, join, relative } from 'node:path'
import { formatBinOption } from '../../../common/bin-option.ts'
import { isGoFile } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { getExitReason } from '../../../report/exit-reason.ts'
import { buildNative } from '../../../runtime/build/go-build.ts'
import { bundleProgram } from '../../../runtime/kinds/bundle.ts'
import type { BuildError } from '../../../runtime/program/bundle.ts'
import { getRuntimeCommand, type OtherRuntime } from '../../../runtime/program/other-runtimes.ts'
import type { Sandbox } from '../../../runtime/sandbox/sandbox.ts'
import { type Cutoff, createCutoffEnd, type TraceEvent } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { toPublicTime } from '../../../simulator/trace/start-times.ts'
import type { TimedTrace, Trace } from '../../../simulator/trace/trace.ts'
import type { RealTimeRunner } from '../processes/real-time-runner.ts'
import { resolveCommand } from '../processes/resolve-command.ts'
import type { SpawnCommand } from '../processes/subprocess.ts'
import {
  bytesPerRequest,
  estimateEventBytes,
  maxRunBytes,
  maxSimulatedGoNodes,
  traceLimitBytes,
  traceLimitMb,
} from './memory-budget.ts'
import { findStormCutoff } from './message-storm.ts'
import { computeTestResults } from './results.ts'
import { findSendLoopCutoff } from './send-loop.ts'

export type TestContext = {
  cwd: string
  env: NodeJS.ProcessEnv
  forceRealTime: boolean
  openSandbox(): Sandbox
  openProcesses(command: SpawnCommand): RealTimeRunner
  showStatus(text: string): void
  onExit(cleanUp: () => void): void
}

/** `lateMs` is set only for real-time runs. */
type TestRunResult = Partial<TimedTrace> & { trace: Trace; file: string }

export type TestRunner = (plan: Plan) => Promise<TestRunResult>

/** A source file in a language that the simulator supports, or any other program. */
export type TestProgram =
  { kind: 'source'; file: string; args: string[] } | { kind: 'command'; command: SpawnCommand }

type PlanRunner = (plan: Plan, onProgress: (ms: number) => void) => Promise<TestRunResult>

/** Builds the program once, for any number of runs. Source is simulated, without its arguments, unless real time is forced. */
export async function prepareTest(program: TestProgram, context: TestContext): Promise<TestRunner> {
  const { showStatus, forceRealTime } = context
  showStatus(program.kind === 'source' && isGoFile(program.file) ? 'Building' : 'Starting')
  const isSimulated = program.kind === 'source' && !forceRealTime
  const preparing = isSimulated
    ? prepareSimulation(program.file, context)
    : prepareProcesses(program, context)
  const runPlan = await preparing.finally(() => showStatus(''))
  return (plan) => {
    let lastSeconds = -1
    const onProgress = (ms: number) => {
      const seconds = Math.floor(toPublicTime(ms) / 1000)
      if (seconds !== lastSeconds) showStatus(`Ran ${seconds} s of ${plan.until / 1000} s`)
      lastSeconds = seconds
    }
    showStatus('Starting')
    return runPlan(plan, onProgress).finally(() => showStatus(''))
  }
}

async function prepareSimulation(file: string, context: TestContext): Promise<PlanRunner> {
  const sandbox = context.openSandbox()
  const bundled = await bundleProgram(file)
  const toRuntimeError = (message: string, runtime: OtherRuntime | undefined) => {
    if (runtime === undefined) return undefined
    const option = formatBinOption(getRuntimeCommand(runtime, relative(context.cwd, file)))
    const advice = 'To test it in real time, without the sandbox, end the command with this --bin instead:'
    return new UserError('unsupported', `${message}\n${advice}\n  ${option}`)
  }
  if (bundled.kind === 'build-error')
    throw toRuntimeError(bundled.error.message, bundled.error.needsRuntime) ?? toUserError(bundled.error)
  return async (plan, onProgress) => {
    if (isGoFile(file) && plan.nodes.length > maxSimulatedGoNodes)
      throw new UserError(
        'test-too-large',
        `${plan.nodes.length} simulated Go nodes wouldn't fit in the 1 GB of memory that a test may use. ` +
          `Run the same command with --node-count ${maxSimulatedGoNodes}, or with --real.`,
      )
    const traces: Trace[] = []
    await sandbox.run(bundled.bundle, [plan], (trace) => traces.push(trace), {
      onProgress,
      findCutoff: createCutoffFinder(plan, { isRealTime: false }),
      // The cutoff finder reads every body as it arrives.
      compressAfterBytes: undefined,
      maxTotalBytes: process.memoryUsage.rss() + maxRunBytes,
    })
    const trace = traces[0] as Trace
    const reason = getExitReason(trace.end, file)
    // The program may be correct, so this run has no verdict.
    if (reason?.isUnsupported)
      throw (
        toRuntimeError(reason.fatalError, reason.needsRuntime) ??
        new UserError('unsupported', reason.fatalError)
      )
    return { trace, file }
  }
}

async function prepareProcesses(program: TestProgram, context: TestContext): Promise<PlanRunner> {
  const command = await buildCommand(program, context)
  const file = program.kind === 'source' ? program.file : [command.program, ...command.args].join(' ')
  const processes = context.openProcesses(command)
  return async (plan, onProgress) => {
    const [result] = await processes.run([plan], {
      onProgress,
      findCutoff: createCutoffFinder(plan, { isRealTime: true }),
    })
    const { trace, ...timing } = result as TimedTrace
    return { ...timing, trace: mayHaveStorm(trace) ? await processes.diagnoseStorm(trace) : trace, file }
  }
}

/**
 * Whether the run may have had a message storm.
 * A storm can leave a history valid, if the reads that would have missed a value time out.
 */
function mayHaveStorm(trace: Trace): boolean {
  if (trace.end.kind !== 'finished') return true
  const { valid, ops, warnings } = computeTestResults(trace)
  return valid !== true || (ops.indeterminate > 0 && warnings.some(({ kind }) => kind === 'endless-traffic'))
}

/** Returns the command that runs a program as a process. Go and TypeScript are built first. */
export async function buildCommand(
  program: TestProgram,
  context: Pick<TestContext, 'cwd' | 'env' | 'onExit'>,
): Promise<SpawnCommand> {
  if (program.kind === 'command') return program.command
  return resolveCommand([...(await buildSource(program.file, context)), ...program.args], context)
}

async function buildSource(file: string, context: Pick<TestContext, 'onExit'>): Promise<string[]> {
  if (file.endsWith('js')) return [process.execPath, file]
  if (isGoFile(file)) {
    const program = createExecutablePath(context)
    const buildError = await buildNative(file, program, { detectsRaces: false, onExit: context.onExit })
    if (buildError !== undefined) throw toUserError(buildError)
    return [program]
  }
  const outfile = join(createBuildFolder(context), 'node.mjs')
  const { build } = await import('esbuild')
  await build({
    entryPoints: [file],
    // esbuild recognizes only lowercase extensions.
    loader: { [extname(file)]: /ts$/i.test(file) ? 'ts' : 'js' },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    logLevel: 'silent',
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
  }).catch((error: Error) => {
    throw toUserError(error)
  })
  return [process.execPath, outfile]
}

function createBuildFolder({ onExit }: Pick<TestContext, 'onExit'>): string {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-workbench-'))
  onExit(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
  return folder
}

/** A path in a folder of its own, which is deleted when the command ends. */
export function createExecutablePath(context: Pick<TestContext, 'onExit'>): string {
  return join(createBuildFolder(context), process.platform === 'win32' ? 'node.exe' : 'node')
}

export const toUserError = ({ message, location, isUnsupported }: BuildError) =>
  isUnsupported
    ? new UserError('unsupported', message)
    : new UserError('build-error', location ? `The program doesn't build. ${message}` : message)

/** Returns a function that scans each new batch of events, which starts at `from`, for a reason to stop the test. */
export function createCutoffFinder(plan: Plan, { isRealTime }: { isRealTime: boolean }) {
  let bytes = 0
  const findMemoryCutoff = (events: TraceEvent[], from: number): Cutoff | undefined => {
    // The sandbox may start a run over.
    if (from === 0) bytes = plan.operations.length * bytesPerRequest
    for (let index = from; index < events.length; index++) {
      const event = events[index] as TraceEvent
      bytes += estimateEventBytes(event)
      if (bytes <= traceLimitBytes) continue
      return { length: index + 1, end: createCutoffEnd('trace-size', traceLimitMb, event.at) }
    }
    return undefined
  }
  return (events: TraceEvent[], from: number): Cutoff | undefined =>
    [
      findSendLoopCutoff(events, from),
      isRealTime ? undefined : findStormCutoff(events, from, plan),
      findMemoryCutoff(events, from),
    ]
      .filter((cutoff) => cutoff !== undefined)
      // Taking the earliest makes the result independent of how events are batched.
      .sort((a, b) => a.length - b.length)[0]
}
