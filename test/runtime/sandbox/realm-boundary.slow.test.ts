import { describe, expect, it } from 'vitest'
import { protocolViolation } from '../../../lib/simulator/protocol/parse-line.ts'
import {
  getHandlerLabel,
  getObserverReadLabel,
  unhandledRejectionLabel,
} from '../../../lib/simulator/trace/event.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { atLine, evalBlocked, inBroadcast, inHandler } from './attacks.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

const inRead = { node: 'n1', while: getObserverReadLabel('read') }

async function expectFailure(program: string, expected: object): Promise<void> {
  expect((await harness.grade(program)).failure).toMatchObject(expected)
}

/** `inHandler` with a function that has `arguments`. */
function inFunction(snippet: string): string {
  return inHandler(snippet).replace('({ message }: any) =>', 'function ({ message }: any)')
}

/**
 * A program that makes `calls` near the stack limit, so that the stack overflows at every point on the path into the
 * host. It then searches the errors for a host object, whose constructor would give access to `process`.
 */
function buildOverflowProgram(calls: string, prelude = ''): string {
  return `${prelude}
export default function (node: any) {
  const callAtDepth = (depth: number, call: any, padding: any[]): any => (depth > 0 ? callAtDepth(depth - 1, call, padding) : call(...padding))
  const realmPrototypes: any[] = [Error.prototype, RangeError.prototype, TypeError.prototype]
  let isFirst = true
  node.on('read', (body: any) => {
    if (!isFirst) return { type: 'read_ok', messages: [] }
    isFirst = false
    Error.stackTraceLimit = 0
    const errors: any[] = []
    for (const call of [${calls}]) {
      for (let warm = 0; warm < 20; warm++) call()
      for (let size = 0; size < 8; size++) {
        const padding = Array(size).fill(size)
        let low = 0
        for (let high = 20000; high - low > 1; ) {
          const middle = (low + high) >> 1
          try { callAtDepth(middle, call, padding); low = middle } catch { high = middle }
        }
        for (let depth = low; depth < low + 10; depth++)
          try { callAtDepth(depth, call, padding) } catch (error) { errors[errors.length] = error }
      }
    }
    for (const error of errors)
      if (!realmPrototypes.includes(Object.getPrototypeOf(error)))
        throw new Error('Escaped: ' + error.constructor.constructor('return process.version')())
    throw new Error(errors.length > 60 ? 'contained' : 'Only ' + errors.length + ' overflows')
  })
}
`
}

describe("a program can't escape its realm", () => {
  it.each([
    ['the clock', '() => performance.now()'],
    ['a message', `() => node.send('n0', { type: 'x' })`],
    ['a log call', `() => node.log('')`],
    ['a timer', '() => clearTimeout(setTimeout(() => {}))'],
    ['a reply', `() => node.reply({ body: { msg_id: body.msg_id } }, { type: 'read_ok', messages: [] })`],
  ])('through a stack overflow in %s', async (_name, call) => {
    await expectFailure(buildOverflowProgram(call), { ...inRead, error: 'Error: contained' })
  })

  it('through a stack overflow with instanceof overridden', async () => {
    const prelude = 'Object.defineProperty(Object, Symbol.hasInstance, { value: Object })'
    const program = buildOverflowProgram(`() => node.send('n0', { type: 'x' })`, prelude)
    await expectFailure(program, { ...inRead, error: 'Error: contained' })
  })

  it('through the call sites passed to prepareStackTrace', async () => {
    await expectFailure(
      inHandler(`Error.prepareStackTrace = (error: any, frames: any[]) => {
      const reached = [error, frames, ...frames, ...frames.flatMap((frame) => [frame.getThis(), frame.getFunction(), frame.getEvalOrigin()])]
      const foreign = reached.filter((value) => Object(value) === value && !(value instanceof Object))
      return frames.length + ' frames, ' + foreign.length + ' of them foreign'
    }
    throw new Error(new Error().stack?.replace(/^\\d+/, 'many'))`),
      { ...inBroadcast, stack: '', error: 'Error: many frames, 0 of them foreign' },
    )
  })

  it('through arguments.callee.caller', async () => {
    const error = expect.stringMatching(/^TypeError: 'caller', 'callee'/)
    await expectFailure(inFunction('(arguments as any).callee.caller'), { ...atLine(7), error })
  })

  it.each([
    ['a message', 'arguments[1]'],
    ['the body of a message', 'arguments[0]'],
    ['the list of nodes', 'node.nodeIds'],
    ['a timer', 'node.after(1, () => {})'],
    ['a NodeError', 'node.error(1)'],
    ['an RPC promise', `node.rpc('n1', { type: 'read' })`],
    ['an async generator', '(async function* () {})'],
    ['the global object', 'globalThis'],
  ])('through the constructor of %s', async (_name, value) => {
    await expectFailure(
      inFunction(`((${value}) as any).constructor.constructor('return process')().exit(0)`),
      evalBlocked,
    )
  })

  it('through the arguments of a proxy trap', async () => {
    await expectFailure(
      inHandler(`const leaks: any[] = []
    const trap = new Proxy({ type: 'x' }, new Proxy({}, { get: (_, name) => (...args: any[]) => {
      for (const arg of args) if (Object(arg) === arg && !(arg instanceof Object)) leaks.push(name)
      return (Reflect as any)[name](...args)
    } }))
    node.send('n1', trap)
    throw new Error(leaks.length + ' foreign objects')`),
      { ...inBroadcast, ...atLine(13, 11), error: 'Error: 0 foreign objects' },
    )
  })
})

it("doesn't call Object.prototype setters when delivering a message", async () => {
  const setter = `Object.defineProperty(Object.prototype, 'src', { set() { throw new Error('in a setter') } })`
  const [plain, patched] = [
    (await harness.grade(inHandler(''))).report,
    (await harness.grade(`${setter}\n${inHandler('')}`)).report,
  ]
  expect([patched.verdict, patched.fatalError]).toEqual([plain.verdict, plain.fatalError])
})

describe('failures at the realm boundary are attributed to the program', () => {
  it('a throwing index setter on Array.prototype', async () => {
    const setter = `Object.defineProperty(Array.prototype, 0, { set() { throw new Error('in a setter') } })`
    await expectFailure(`${setter}\n${inHandler('')}`, {
      ...atLine(1),
      node: 'n1',
      while: expect.stringContaining('receiving'),
      error: 'Error: in a setter',
    })
  })

  it('a throwing getter on a reply', async () => {
    const program = inHandler('').replace("type: 'read_ok'", `get type() { throw new Error('in a getter') }`)
    await expectFailure(program, {
      node: 'n1',
      while: getHandlerLabel('read'),
      ...atLine(4),
      error: 'Error: in a getter',
    })
  })

  it('a rejected promise whose prototype crashes the runner', async () => {
    const prototype = 'new Proxy({}, { getPrototypeOf() { throw new Error("trap") } })'
    const program = inHandler(`Object.setPrototypeOf(Promise.reject(1), ${prototype})`)
    await expectFailure(program, { kind: 'threw', while: protocolViolation })
  })

  it('a rejection reason whose getter never returns', async () => {
    const program = inHandler('Promise.reject({ get message() { while (true) {} } })')
    await expectFailure(program, { ...atLine(7), kind: 'stuck', node: '', while: unhandledRejectionLabel })
  })

  it.each([
    ['undefined', 'undefined'],
    ['null', 'null'],
    ['42', '42'],
    [`Symbol('mine')`, 'Symbol(mine)'],
    ['() => 1', 'function'],
    [`{ code: 11, text: 'later' }`, 'object'],
    ['{ get message() { throw 1 } }', 'unreadable'],
  ])('throw %s', async (value, keyword) => {
    const error = expect.stringContaining(keyword)
    await expectFailure(inHandler(`throw ${value}`), { ...inBroadcast, ...atLine(5, 8), error })
  })
})

describe('a long string', () => {
  it('is truncated in an error message', async () => {
    const error = expect.stringMatching(/^Error: x{1993}….*50000007/)
    await expectFailure(inHandler(`throw new Error('x'.repeat(5e7))`), { ...atLine(7, 11), error })
  })

  it('is truncated in each log line', async () => {
    const [trace] = await harness.run(
      inHandler(`for (let i = 0; i < 20; i++) node.log('x'.repeat(2e7))`),
      createPlan({ operations: [broadcast(100, 'n1', 1)] }),
    )
    const lines = getLogs(trace)
    expect(lines).toHaveLength(20)
    for (const line of lines) expect(line).toMatch(/^x{10000}… \(20000000 characters\)$/)
  })

  it('can be logged up to the line cap', async () => {
    const program = inHandler(`for (;;) node.log('x'.repeat(2e5))`)
    await expectFailure(program, { ...atLine(7), cap: 'log-loop', limit: 100_000 })
  })

  // Otherwise a flood of long lines would reach the time limit before the line cap.
  it("isn't formatted once the trace has its 1,000 log lines", async () => {
    const program = inHandler(`let formatted = 0
      const line = { toString: () => (formatted++, 'x') }
      for (let i = 0; i < 5000; i++) node.log('%s', line)
      throw new Error(String(formatted))`)
    await expectFailure(program, { error: 'Error: 1000' })
  })

  it('can be sent up to the byte cap', async () => {
    const program = inHandler(`for (;;) node.send('n1', { type: 'x', load: 'x'.repeat(9e5) })`)
    await expectFailure(program, { ...inBroadcast, ...atLine(7), cap: 'bytes', limit: 24_000_000 })
  })
})
