import type { NodePort } from '../../../simulator/node/port.ts'
import { createRuntime } from '../../../simulator/node/runtime.ts'
import { isThenable } from '../../../simulator/node/timers.ts'
import { copyBody, defineOwnProperty } from '../../../simulator/protocol/json-copy.ts'
import type { Body, Json, Message } from '../../../simulator/protocol/message.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'
import type { HostBridge, LoadedProgram, MessageReceiver, RealmInstance, WasmContext } from './bridge.ts'
import { countBuffers } from './buffers.ts'
import { resolveDefaultExport } from './default-export.ts'
import { describeError, getStack } from './errors.ts'
import { type IncarnationContext, installGlobals } from './globals.ts'
import { createReplyCache } from './reply-cache.ts'

export { getHiddenIntrinsics } from './hidden-intrinsics.ts'

// This file becomes one script, evaluated in each fresh context before the learner's program. One realm serves many lives
// of nodes: what it has beside the language is made once, and asks for the life that is on.
const { keys } = Object
const { WebAssembly } = globalThis as unknown as Pick<WasmContext, 'WebAssembly'>
const { isArray } = Array
const ErrorConstructor = Error
const TypeErrorConstructor = TypeError
const RangeErrorConstructor = RangeError
// Not `instanceof`: the program may say what that means.
const isOurs = Object.prototype.isPrototypeOf.bind(Object.prototype)
const isPromise = Object.prototype.isPrototypeOf.bind(Promise.prototype)
const overflow = 'Maximum call stack size exceeded'

/** Whose turn it is. */
let life: IncarnationContext | undefined

// Between the program's frames and a stack's top lie those of the runtime and the host.
ErrorConstructor.stackTraceLimit = 50
installGlobals(() => {
  if (life === undefined) throw new ErrorConstructor('This node is no more')
  return life
})

/** Makes the realm ready for one more life of a node. */
export function boot(bridge: HostBridge): RealmInstance {
  const port = createPort(bridge)
  const runtime = createRuntime(port)
  let speaker: MessageReceiver = runtime
  const replies = createReplyCache((body, before) =>
    copyBody(body, bridge.maxMessageBytes, bridge.jsonFactory, before),
  )
  const uptime = () => crossing(bridge.uptime)
  const own = { port, runtime, log: runtime.node.log, uptime, startedAt: port.now() }

  async function catchLater(starting: PromiseLike<unknown>): Promise<void> {
    try {
      await starting
    } catch (error) {
      port.fail(error, startupLabel)
    }
  }

  /** Undefined when that threw: the program may have put setters on the prototypes. */
  function copiedIn<T extends Message | readonly Body[]>(given: T): T | undefined {
    try {
      return copyIn(given as unknown as Json) as unknown as T
    } catch (error) {
      port.fail(error, 'receiving a message')
      return undefined
    }
  }

  return {
    start(program, nodeJs, module) {
      life = own
      try {
        const ran: LoadedProgram =
          nodeJs === undefined
            ? { kind: 'exports', exported: program() }
            : nodeJs().run(program, port, runtime, module && machinesFor(module))
        if (ran.kind === 'reads') {
          speaker = ran.receiver
          return undefined
        }
        const main = resolveDefaultExport(ran.exported)
        if (typeof main === 'string') return main
        const result: unknown = main(runtime.node)
        if (isThenable(result)) void catchLater(result)
      } catch (error) {
        port.fail(error, startupLabel)
      }
      return undefined
    },
    receive(message, malformed) {
      life = own
      const copy = copiedIn(message)
      if (copy !== undefined) speaker.receive(copy, malformed)
    },
    fireTimer(timer) {
      life = own
      runtime.fireTimer(timer)
    },
    query(requests, answer) {
      life = own
      const questions = copiedIn(requests)
      if (questions === undefined) return
      speaker.query(questions, (index, body) =>
        crossing(() => answer(index, body === undefined ? undefined : replies(index, body))),
      )
    },
    captureStack: () => getStack(new ErrorConstructor()),
  }
}

/** What runs a module of WebAssembly takes long to make, and serves again once its life is over. */
const machines = new WeakMap<object, object[]>()
const busyMachines: (() => void)[] = []

function machinesFor(module: object): WasmContext {
  const idle = machines.get(module) ?? []
  machines.set(module, idle)
  return {
    ...{ WebAssembly, module },
    acquireMachine(make) {
      const machine = idle.pop() ?? make()
      busyMachines.push(() => idle.push(machine))
      return machine
    },
  }
}

/** Lets go of all lives. */
export function reset(): void {
  life = undefined
  for (const release of busyMachines.splice(0).reverse())
    release()
    // The language remembers the last match for whoever asks.
  ;/(?:)/.test('')
}

export function ownsPromise(promise: object): boolean {
  return isPromise(promise)
}

export function describeRejection(reason: unknown): { error: string; stack: string } {
  return { error: describeError(reason), stack: getStack(reason) }
}

export function reportBuffers(report: (bytes: number, stack: string) => void): void {
  countBuffers((bytes, stack) => crossing(() => report(bytes, stack)))
}

function createPort(bridge: HostBridge): NodePort {
  const { send, reportOversizedMessage, setTimer, log, fail, jsonFactory, maxMessageBytes } = bridge
  return {
    skipStackTraces: bridge.skipStackTraces,
    id: bridge.id,
    nodeIds: copyIn(bridge.nodeIds) as string[],
    send(dest, body, msgId, inReplyTo) {
      const problem = crossing(() => {
        const copied = copyBody(body, maxMessageBytes, jsonFactory)
        switch (copied.kind) {
          case 'copied':
            return send(dest, copied.body, copied.size, msgId, inReplyTo)
          case 'refused':
            return copied.problem
          case 'too-large':
            return reportOversizedMessage()
        }
      })
      if (problem !== undefined) throw new TypeErrorConstructor(problem)
    },
    setTimer(timer, ms) {
      const problem = crossing(() => setTimer(timer, ms))
      if (problem !== undefined) throw new ErrorConstructor(problem)
    },
    clearTimer: (timer) => crossing(() => bridge.clearTimer(timer)),
    now: () => crossing(bridge.now),
    random: () => crossing(bridge.random),
    log(text) {
      const problem = crossing(() => log(text))
      if (problem !== undefined) throw new ErrorConstructor(problem)
    },
    fail(error, during, where) {
      const stack = getStack(error)
      crossing(() =>
        fail(during, describeError(error), where === undefined ? stack : `${stack}\n${getStack(where)}`),
      )
    },
    dropMessage: (reason) => crossing(() => bridge.dropMessage(reason)),
  }
}

/** Calls into the host and lets out only what this realm made: a host error (its stack ran out, say) would carry the host's constructors in. */
function crossing<T>(call: () => T): T {
  try {
    return call()
  } catch (error) {
    throw typeof error !== 'object' || error === null || isOurs(error)
      ? error
      : new RangeErrorConstructor(overflow)
  }
}

/** Copies a host's JSON into objects of this realm, so that their prototypes are the program's own. */
function copyIn(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value
  if (isArray(value)) {
    const list: Json[] = []
    for (let index = 0; index < value.length; index++) {
      const item = value[index] as Json
      list[index] = typeof item === 'object' ? copyIn(item) : item
    }
    return list
  }
  const copy: { [key: string]: Json } = {}
  const names = keys(value)
  for (let index = 0; index < names.length; index++) {
    const name = names[index] as string
    const given = value[name] as Json
    const item = typeof given === 'object' ? copyIn(given) : given
    // What all objects have, be it by the program's doing, might be read-only, or be a setter as "__proto__" is.
    if (name in copy) defineOwnProperty(copy, name, item)
    else copy[name] = item
  }
  return copy
}
