import { setImmediate as nextTurn } from 'node:timers/promises'
import { type RunEnd, unhandledRejectionLabel } from '../../../simulator/trace/event.ts'
import type { RunnerCommand, UnhandledRejection } from '../ipc.ts'
import { isOverBufferLimit, watchBuffers } from './buffers.ts'
import { freezeBuiltIns } from './built-ins.ts'
import { watchPromiseLoops } from './promise-loops.ts'
import { RealmPool } from './realm-pool.ts'
import { RealmProgram } from './realm-program.ts'
import { ScheduleSearch } from './schedule-search.ts'
import { StreamingRecorder, sendToParent } from './streaming-recorder.ts'

// The process in which a learner's program runs. It is started with nothing allowed but reading this file, and
// talks to its parent in JSON lines: orders on standard input, words on standard output.

type TrialOrder = RunnerCommand & { kind: 'trial' }

const realms = new RealmPool()
/** A few, by their text: to try smaller runs, a program and the model solution take turns. */
const programs = new Map<string, RealmProgram>()
const mostPrograms = 4
let code = ''
let program: RealmProgram | undefined
let rejection: UnhandledRejection | undefined

async function obey(order: RunnerCommand): Promise<void> {
  switch (order.kind) {
    case 'program':
      code = order.code
      break
    case 'trial':
      await runTrial(order)
      break
    case 'search':
      await runSearch(order)
      break
  }
}

async function runTrial(order: TrialOrder): Promise<void> {
  const { trial, watch } = order
  program =
    programs.get(code) ?? new RealmProgram(code, watch === 'memory' ? new RealmPool(watchBuffers()) : realms)
  if (watch !== undefined) program.isolateRealms()
  programs.set(code, program)
  for (const oldest of programs.keys()) if (programs.size > mostPrograms) programs.delete(oldest)
  program.skipStackTraces = watch === undefined
  let end = await runOnce(program, order)
  const again = (same: RealmProgram) => {
    sendToParent({ kind: 'again', trial })
    return runOnce(same, order)
  }
  if (program.isShared && program.hasModifiedRealm) {
    program.isolateRealms()
    end = await again(program)
  }
  if (program.skipStackTraces && (end.kind === 'threw' || rejection !== undefined)) {
    program.skipStackTraces = false
    // Which node a promise was of can only be told by its realm.
    if (rejection === undefined) program.release({ reusable: false })
    else program.isolateRealms()
    end = await again(program)
  }
  sendToParent({
    kind: 'done',
    trial,
    isOverBufferLimit: isOverBufferLimit(),
    ...(rejection === undefined ? {} : { rejection }),
  })
  // Done after that, while the parent judges the run.
  program.release({ reusable: end.kind === 'finished' && rejection === undefined })
}

async function runOnce(program: RealmProgram, { trial, plan, watch }: TrialOrder): Promise<RunEnd> {
  const now = () => performance.now()
  const outlet = new StreamingRecorder(trial, plan, now, watch !== undefined)
  rejection = undefined
  const stopTelling = watch === 'steps' ? watchPromiseLoops(() => outlet.lastSentAt, now) : () => {}
  const end = program.run(plan, outlet)
  stopTelling()
  outlet.heartbeat('', unhandledRejectionLabel, end.at)
  // Rejections that nobody handled are told once the stack is empty.
  await nextTurn()
  return end
}

async function runSearch({ config, maxCost }: RunnerCommand & { kind: 'search' }): Promise<void> {
  const search = new ScheduleSearch(code, realms, config, () => performance.now())
  program = search.program
  rejection = undefined
  const figures = search.run(maxCost)
  await nextTurn()
  sendToParent({ kind: 'searched', stats: figures, ...(rejection === undefined ? {} : { rejection }) })
  program.release({ reusable: rejection === undefined && !program.hasModifiedRealm })
}

/** Orders are obeyed one at a time, in the order they came. */
function listen(): void {
  let text = ''
  let queue = Promise.resolve()
  process.stdin.setEncoding('utf8')
  process.stdin.on('data', (chunk: string) => {
    // A Go program is a line of megabytes: only the new piece is searched.
    const lines = chunk.split('\n')
    lines[0] = text + lines[0]
    text = lines.pop() ?? ''
    for (const line of lines) queue = queue.then(() => obey(JSON.parse(line) as RunnerCommand)).catch(giveUp)
  })
  process.stdin.on('end', () => queue.then(() => process.exit(0)))
}

function giveUp(error: unknown): void {
  sendToParent({
    kind: 'bug',
    detail: error instanceof Error ? `${error.stack}` : 'no error, but something else, was thrown',
  })
  process.exit(70)
}

process.on('uncaughtException', giveUp)
process.on('unhandledRejection', (reason, promise) => {
  // One of our own is no business of the program's.
  if (program === undefined || Object.getPrototypeOf(promise) === Promise.prototype) giveUp(reason)
  else rejection ??= program.describeRejection(promise, reason)
})
freezeBuiltIns()
listen()
sendToParent({ kind: 'ready' })
realms.warm()
