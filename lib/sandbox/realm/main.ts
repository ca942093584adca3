import type { Port } from '../../node/port.ts'
import { createRuntime } from '../../node/runtime.ts'
import { isThenable } from '../../node/timers.ts'
import { copyBody, define } from '../../protocol/json-copy.ts'
import type { Body, Json, Message } from '../../protocol/message.ts'
import type { Bridge, Inside, Ran, Speaker, Wasm } from './bridge.ts'
import { countBuffers } from './buffers.ts'
import { describeError, stackOf } from './errors.ts'
import { mainOf } from './exported.ts'
import { installGlobals, type Life } from './globals.ts'
import { createReplies } from './replies.ts'

export { hiddenThings } from './hidden.ts'

// This file becomes one script, evaluated in each fresh context before the learner's program. One realm serves many lives
// of nodes: what it has beside the language is made once, and asks for the life that is on.
const { keys } = Object
const { WebAssembly } = globalThis as unknown as Pick<Wasm, 'WebAssembly'>
const { isArray } = Array
const ErrorConstructor = Error
const TypeErrorConstructor = TypeError
const RangeErrorConstructor = RangeError
// Not `instanceof`: the program may say what that means.
const isOurs = Object.prototype.isPrototypeOf.bind(Object.prototype)
const isPromise = Object.prototype.isPrototypeOf.bind(Promise.prototype)
const overflow = 'Maximum call stack size exceeded'

/** Whose turn it is. */
let life: Life | undefined

// Between the program's frames and a stack's top lie those of the runtime and the host.
ErrorConstructor.stackTraceLimit = 50
installGlobals(() => {
  if (life === undefined) throw new ErrorConstructor('This node is no more')
  return life
})

/** Makes the realm ready for one more life of a node. */
export function boot(bridge: Bridge): Inside {
  const port = createPort(bridge)
  const runtime = createRuntime(port)
  let speaker: Speaker = runtime
  const replies = createReplies((body, before) => copyBody(body, bridge.messageBytes, bridge.maker, before))
  const uptime = () => crossing(bridge.uptime)
  const own = { port, runtime, log: runtime.node.log, uptime, startedAt: port.now() }

  async function catchLater(starting: PromiseLike<unknown>): Promise<void> {
    try {
      await starting
    } catch (error) {
      port.fail(error, 'starting')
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
        const ran: Ran =
          nodeJs === undefined
            ? { kind: 'exports', exported: program() }
            : nodeJs().run(program, port, runtime, module && machinesFor(module))
        if (ran.kind === 'reads') {
          speaker = ran.speaker
          return undefined
        }
        const main = mainOf(ran.exported)
        if (typeof main === 'string') return main
        const result: unknown = main(runtime.node)
        if (isThenable(result)) void catchLater(result)
      } catch (error) {
        port.fail(error, 'starting')
      }
      return undefined
    },
    receive(message, malformed) {
      life = own
      const copy = copiedIn(message)
      if (copy !== undefined) speaker.receive(copy, malformed)
    },
    fire(timer) {
      life = own
      runtime.fire(timer)
    },
    ask(requests, answer) {
      life = own
      const questions = copiedIn(requests)
      if (questions === undefined) return
      speaker.ask(questions, (index, body) =>
        crossing(() => answer(index, body === undefined ? undefined : replies(index, body))),
      )
    },
    here: () => stackOf(new ErrorConstructor()),
  }
}

/** What runs a module of WebAssembly takes long to make, and serves again once its life is over. */
const machines = new WeakMap<object, object[]>()
const busyMachines: (() => void)[] = []

function machinesFor(module: object): Wasm {
  const idle = machines.get(module) ?? []
  machines.set(module, idle)
  return {
    ...{ WebAssembly, module },
    machine(make) {
      const machine = idle.pop() ?? make()
      busyMachines.push(() => idle.push(machine))
      return machine
    },
  }
}

/** Lets go of all lives. */
export function leave(): void {
  life = undefined
  for (const release of busyMachines.splice(0).reverse())
    release()
    // The language remembers the last match for whoever asks.
  ;/(?:)/.test('')
}

export function owns(promise: object): boolean {
  return isPromise(promise)
}

export function describe(reason: unknown): { error: string; stack: string } {
  return { error: describeError(reason), stack: stackOf(reason) }
}

export function reportBuffers(report: (bytes: number, stack: string) => void): void {
  countBuffers((bytes, stack) => crossing(() => report(bytes, stack)))
}

function createPort(bridge: Bridge): Port {
  const { send, tooLarge, setTimer, log, fail, maker, messageBytes } = bridge
  return {
    skipsStacks: bridge.skipsStacks,
    id: bridge.id,
    nodeIds: copyIn(bridge.nodeIds) as string[],
    send(dest, body, msgId, inReplyTo) {
      const problem = crossing(() => {
        const copied = copyBody(body, messageBytes, maker)
        switch (copied.kind) {
          case 'copied':
            return send(dest, copied.body, copied.size, msgId, inReplyTo)
          case 'refused':
            return copied.problem
          case 'too-large':
            return tooLarge()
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
      const stack = stackOf(error)
      crossing(() =>
        fail(during, describeError(error), where === undefined ? stack : `${stack}\n${stackOf(where)}`),
      )
    },
    refuse: (reason) => crossing(() => bridge.refuse(reason)),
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
    if (name in copy) define(copy, name, item)
    else copy[name] = item
  }
  return copy
}
