import { existsSync, readFileSync, writeSync } from 'node:fs'
import inspector from 'node:inspector'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { formatFixedTime } from '../../common/format.ts'
import type { NodeProgram } from '../../simulator/cluster/program.ts'
import type { Recorder } from '../../simulator/cluster/recorder.ts'
import { Simulation } from '../../simulator/cluster/simulate.ts'
import { escapeLineSeparators } from '../../simulator/protocol/parse-line.ts'
import type { ScriptBundle } from '../program/bundle.ts'
import { RealmPool } from '../runner/realm-pool.ts'
import { RealmProgram } from '../runner/realm-program.ts'
import type { RunnerCall } from '../sandbox/ipc.ts'
import { BreakpointControl } from './breakpoints.ts'
import type { InspectorJob, InspectorMessage, InspectorOutcome } from './ipc.ts'

// Entry point of the inspector process, which runs one plan under the user's debugger. It reads its job from stdin.

const job = JSON.parse(readFileSync(0, 'utf8')) as InspectorJob
const bundle = toDebuggableBundle(job.bundle)
const program = new RealmProgram(bundle, new RealmPool(), { lineOffset: 0 })
const breakpoints = new BreakpointControl()
let hasAttached = false
/** Whether the debugger may stop in the code that is running. */
let isSelected = false

function send(message: InspectorMessage): void {
  writeSync(1, `${escapeLineSeparators(JSON.stringify(message))}\n`)
}

function exit(outcome: InspectorOutcome): never {
  send(outcome)
  // Otherwise, Node.js waits for the user to detach.
  inspector.close()
  process.exit(0)
}

function finish(): never {
  exit({ kind: hasAttached ? 'finished' : 'no-such-call' })
}

function waitForDebugger(call: RunnerCall): void {
  inspector.open(job.port, '127.0.0.1')
  const url = inspector.url()
  if (url === undefined) exit({ kind: 'port-unavailable' })
  send({ kind: 'waiting', url, call })
  inspector.waitForDebugger()
  send({ kind: 'attached' })
  hasAttached = true
  breakpoints.pauseAtNextLine(bundle)
}

let eventCount = 0
const recorder: Recorder = {
  record(event) {
    if (event.kind === 'log' && isSelected)
      inspector.console.log('%s', `[${event.node} ${formatFixedTime(event.at, 3)}] ${event.text}`)
    return eventCount++
  },
  end() {},
  heartbeat(node, during, at) {
    isSelected = (job.node ?? node) === node && at >= job.fromMs
    if (isSelected && !hasAttached) waitForDebugger({ node, during, at })
    // No watchdog would end this call, and the debugger couldn't pause it.
    if (!isSelected && isDeepStrictEqual({ node, during, at }, job.endlessCall)) finish()
  },
  // The observer's read and its microtasks are hidden from the debugger, unless that read never returns.
  beforeRead(node, during, at) {
    if (isDeepStrictEqual({ node, during, at }, job.endlessCall)) recorder.heartbeat(node, during, at)
    else isSelected = false
  },
}

const guard = <Result>(call: () => Result) =>
  hasAttached ? breakpoints.run({ canPause: isSelected }, call) : call()

const guardedProgram: NodeProgram = {
  usesStdio: program.usesStdio,
  create(host) {
    const instance = program.create(host)
    return {
      ...instance,
      start: () => guard(instance.start),
      receive: (...args) => guard(() => instance.receive(...args)),
      fireTimer: (timer) => guard(() => instance.fireTimer(timer)),
      drainMicrotasks: () => guard(instance.drainMicrotasks),
      query: (...args) => guard(() => instance.query(...args)),
    }
  },
}

// The runner detects a program that modifies a shared realm and starts over, which a debugging session can't do.
program.isolateRealms()
// A debugger doesn't see the script until it's loaded, and each later load would duplicate the user's breakpoints.
program.preload(job.incarnations)
program.skipStackTraces = false
// Pauses are disabled by default, so stepping out of a handler doesn't lead into the simulator.
breakpoints.run({ canPause: false }, () =>
  program.withPromiseTracking(() => new Simulation(job.plan, guardedProgram, recorder).run()),
)
finish()

/** Embeds a source map that leads a debugger to the learner's files. Compile the result with no line offset. */
function toDebuggableBundle({ kind, file, code, sourceMap }: ScriptBundle): ScriptBundle {
  const sources = sourceMap.sources.map((source) => {
    const resolved = path.resolve(path.dirname(file), source)
    // The bundler also generates modules, such as the entry point of a program that reads stdin.
    return existsSync(resolved) ? pathToFileURL(resolved).href : `workbench:${source}`
  })
  // Skip the line of `compileScript`'s wrapper here, because debuggers apply a script's line offset inconsistently.
  const map = { ...sourceMap, sources, mappings: `;${sourceMap.mappings}` }
  const mapUrl = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`
  return {
    kind,
    file,
    code: `${code}\n//# sourceMappingURL=${mapUrl}`,
    sourceMap: map,
  }
}
