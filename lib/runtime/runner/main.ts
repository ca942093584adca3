import { setImmediate as nextTurn } from 'node:timers/promises'
import type { PlanExtension } from '../../simulator/cluster/plan-scheduler.ts'
import { createCutoffEnd, type RunEnd, unhandledRejectionLabel } from '../../simulator/trace/event.ts'
import { isLargeCluster, maxSmallClusterNodes } from '../../simulator/trace/plan.ts'
import type { Executable } from '../program/bundle.ts'
import { hasRealmMark } from '../program/global-state.ts'
import type { ProgramSettings, RunnerCommand, UnhandledRejection } from '../sandbox/ipc.ts'
import { isOverBufferLimit, watchBuffers } from './buffers.ts'
import { freezeBuiltIns } from './built-ins.ts'
import { watchPromiseLoops } from './promise-loops.ts'
import { RealmPool } from './realm-pool.ts'
import { RealmProgram } from './realm-program.ts'
import { type RunPlanCommand, StreamingRecorder, sendToParent } from './streaming-recorder.ts'

// Entry point of the runner process, which executes learners' programs. It exchanges JSON lines with its parent over
// stdin and stdout; see ../sandbox/ipc.ts.

const realms = new RealmPool()
/** Cached by code, because shrinking alternates between the learner's program and the reference solution. */
const programs = new Map<string, RealmProgram>()
const maxCachedPrograms = 4
let executable: Executable = { kind: 'node-api', code: '' }
let settings: ProgramSettings = {}
let program: RealmProgram | undefined
/** The current run's first unhandled rejection, which the listener at the end of this file sets. */
let rejection: UnhandledRejection | undefined
/** The live run that `extend` continues, with its whole plan so far. */
let openRun: { command: RunPlanCommand; program: RealmProgram } | undefined

async function handleCommand(command: RunnerCommand): Promise<void> {
  switch (command.kind) {
    case 'program':
      executable = command.program
      settings = command
      break
    case 'run':
      closeOpenRun({ reusable: true })
      await runPlan(command)
      break
    case 'extend':
      await extendRun(command.extension)
      break
  }
}

function loadProgram({ plan, watch, isInstrumented }: RunPlanCommand): RealmProgram {
  const { kind, code } = executable
  // A program without any statement has the same code when it's instrumented. A cached program stays isolated, so
  // large clusters need an entry of their own.
  const size = isLargeCluster(plan) ? 'large' : 'small'
  const key = `${kind} ${isInstrumented ? 'instrumented' : size} ${code}`
  const cached = programs.get(key)
  if (cached) return cached
  const pool = watch === 'memory' ? new RealmPool(watchBuffers()) : realms
  const loaded = new RealmProgram(executable, pool, { ...settings, isInstrumented })
  programs.set(key, loaded)
  for (const oldest of programs.keys()) if (programs.size > maxCachedPrograms) programs.delete(oldest)
  return loaded
}

/**
 * For speed, nodes share one realm and capture no stack traces. The run starts over without the first shortcut if the
 * program modifies its realm, and without the second if it throws. See also ../program/global-state.ts.
 */
async function runPlan(command: RunPlanCommand): Promise<void> {
  const mustShare = hasRealmMark(executable.code, 'shared')
  const canIsolate = !isLargeCluster(command.plan) && !mustShare
  program = loadProgram(command)
  if (canIsolate && needsSeparateRealms(command)) program.isolateRealms()
  program.skipStackTraces = command.watch === undefined
  let end = await runOnce(program, command)
  const rerun = (target: RealmProgram) => {
    sendToParent({ kind: 'restart' })
    return runOnce(target, command)
  }
  if (!mustShare && program.isShared && program.hasModifiedRealm) {
    if (canIsolate) program.isolateRealms()
    end = canIsolate ? await rerun(program) : discardRun()
  }
  // Go prints its own stack traces.
  if (program.skipStackTraces && ((end.kind === 'threw' && !program.isGo) || rejection !== undefined)) {
    program.skipStackTraces = false
    // Attributing a rejection to a node requires one realm per node.
    if (rejection === undefined || !canIsolate) program.release({ reusable: false })
    else program.isolateRealms()
    end = await rerun(program)
  }
  if (rejection !== undefined && !canIsolate) rejection.node = ''
  sendToParent({ kind: 'done', isOverBufferLimit: isOverBufferLimit(), rejection })
  const isClean = end.kind === 'finished' && rejection === undefined
  if (isClean && command.isLive) openRun = { command, program }
  // Clean up last, in parallel with the parent's checks. An aborted Go node leaves nothing behind once its memory is reset.
  else program.release({ reusable: isClean || (program.isGo && !program.hasModifiedRealm) })
}

function needsSeparateRealms({ watch }: RunPlanCommand): boolean {
  return watch !== undefined || hasRealmMark(executable.code, 'separate')
}

/** Ends a large run without any events, because its nodes may have shared state through their realm. */
function discardRun(): RunEnd {
  const end = createCutoffEnd('realms', maxSmallClusterNodes, 0)
  rejection = undefined
  sendToParent({ kind: 'restart' })
  sendToParent({ kind: 'end', end })
  return end
}

async function extendRun(extension: PlanExtension): Promise<void> {
  if (openRun === undefined) throw new Error('There is no open run to extend')
  const { command, program } = openRun
  const { plan } = command
  command.plan = { ...plan, ...extension, operations: plan.operations.concat(extension.operations) }
  const end = program.extend(extension)
  await nextTurn()
  // A large cluster would take as long again to reach the same cap.
  const isFinal = end.kind === 'finished' || (end.kind === 'capped' && isLargeCluster(plan))
  if (isFinal && rejection === undefined && !(program.isShared && program.hasModifiedRealm)) {
    sendToParent({ kind: 'done', isOverBufferLimit: isOverBufferLimit() })
    if (end.kind !== 'finished') closeOpenRun({ reusable: false })
    return
  }
  // Starting over gives exactly the result of an ordinary run, including its stack traces.
  closeOpenRun({ reusable: false })
  sendToParent({ kind: 'restart' })
  await runPlan(command)
}

function closeOpenRun(options: { reusable: boolean }): void {
  openRun?.program.release(options)
  openRun = undefined
}

async function runOnce(program: RealmProgram, command: RunPlanCommand): Promise<RunEnd> {
  const { plan, watch, recordsFrom } = command
  const now = () => performance.now()
  const recorder = new StreamingRecorder(command, now)
  rejection = undefined
  const stopWatching = watch === 'calls' ? watchPromiseLoops(() => recorder.lastSentAt, now) : () => {}
  const end = program.run(plan, recorder, watch && recorder, recordsFrom)
  stopWatching()
  recorder.heartbeat('', unhandledRejectionLabel, end.at)
  // Node.js reports unhandled rejections only after the stack unwinds.
  await nextTurn()
  return end
}

/** Handles commands one at a time, in order. Unlike `readline`, it ends a line only at a line feed. */
function listen(): void {
  let partialLine = ''
  let queue = Promise.resolve()
  process.stdin.setEncoding('utf8')
  process.stdin.on('data', (chunk: string) => {
    // A Go program is a multi-megabyte line, so scan only the new chunk.
    const lines = chunk.split('\n')
    lines[0] = partialLine + lines[0]
    partialLine = lines.pop() ?? ''
    for (const line of lines)
      queue = queue.then(() => handleCommand(JSON.parse(line) as RunnerCommand)).catch(exitWithError)
  })
  process.stdin.on('end', () => queue.then(() => process.exit(0)))
}

function exitWithError(error: unknown): void {
  sendToParent({
    kind: 'internal-error',
    detail: error instanceof Error ? `${error.stack}` : 'an error escaped from the program',
  })
  process.exit(70)
}

process.on('uncaughtException', exitWithError)
process.on('unhandledRejection', (reason, promise) => {
  // A rejected host promise is a bug in the runner, not in the program.
  if (program === undefined || Object.getPrototypeOf(promise) === Promise.prototype) exitWithError(reason)
  else rejection ??= program.describeRejection(promise, reason)
})
freezeBuiltIns()
listen()
sendToParent({ kind: 'ready' })
realms.warm()
