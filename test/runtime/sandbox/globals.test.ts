import { describe, expect, it } from 'vitest'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createPlan, request } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

/** Runs `code` as the body of a program on two nodes, and returns the values that n1 passes to `emit`. */
async function evaluate(code: string, overrides: Partial<Plan> = {}): Promise<unknown[]> {
  const [trace] = await harness.run(
    `const emit = (...values: any[]) => console.log(JSON.stringify(values.length === 1 ? values[0] : values))
export default function (node: any) {
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  ${code}
}
`,
    createPlan({ until: 5000, ...overrides }),
  )
  expect(trace?.end).toMatchObject({ kind: 'finished' })
  return (trace?.events ?? []).flatMap((event) =>
    event.kind === 'log' && event.node === 'n1' ? [JSON.parse(event.text)] : [],
  )
}

/** Runs `setup`, then evaluates each key of `expected` as an expression and compares it with its value. */
async function expectValues(setup: string, expected: object): Promise<void> {
  const fields = Object.keys(expected).map((code) => `${JSON.stringify(code)}: ${code}`)
  expect(await evaluate(`${setup}\nemit({ ${fields} })`)).toEqual([expected])
}

const epoch = Date.parse('2026-01-01T00:00:00Z')
const restart: Partial<Plan> = { faults: [{ kind: 'crash', node: 'n1', at: 1000, restartAt: 2000 }] }

describe('the clock', () => {
  it('starts on 2026-01-01 and follows simulated time in every API', async () => {
    const emitTime =
      'emit([Date.now(), new Date().getTime(), node.now(), Date.parse(Date()), performance.now()])'
    expect(await evaluate(`${emitTime}; setTimeout(() => ${emitTime}, 3000)`)).toEqual([
      [epoch, epoch, epoch, epoch, 0],
      [epoch + 3000, epoch + 3000, epoch + 3000, epoch + 3000, 3000],
    ])
  })

  it('applies skew and clock steps to Date.now but not to performance.now', async () => {
    const emitTime = 'emit([Date.now(), performance.now()])'
    const overrides: Partial<Plan> = {
      skew: { n1: 1500 },
      faults: [{ kind: 'clock-step', node: 'n1', at: 100, stepMs: -5000 }],
    }
    expect(await evaluate(`${emitTime}; setTimeout(() => ${emitTime}, 200)`, overrides)).toEqual([
      [epoch + 1500, 0],
      [epoch + 200 + 1500 - 5000, 200],
    ])
  })

  it('resets performance.now on restart', async () => {
    const code = 'setTimeout(() => emit([Date.now(), performance.now(), performance.timeOrigin]), 500)'
    expect(await evaluate(code, restart)).toEqual([
      [epoch + 500, 500, epoch],
      [epoch + 2500, 500, epoch + 2000],
    ])
  })

  it('keeps standard Date behavior, in UTC', async () => {
    await expectValues('class Day extends Date { isDay() { return true } }', {
      'new Date(0).toISOString()': '1970-01-01T00:00:00.000Z',
      "new Date('2020-02-03').getDate()": 3,
      'new Date(2020, 1, 3).toISOString()': '2020-02-03T00:00:00.000Z',
      'Date.UTC(2020, 1, 3)': Date.UTC(2020, 1, 3),
      'new Date(0).getTimezoneOffset()': 0,
      'new Date() instanceof Date': true,
      'new Date(0).constructor === Date': true,
      'new Day(5).getTime()': 5,
      'new Day().isDay()': true,
      'Date.length': 7,
      'Date.name': 'Date',
    })
  })
})

describe('the RNG', () => {
  const emitRandom = 'emit([Math.random(), node.random(), crypto.randomUUID()])'

  it('is determined by the seed and the node', async () => {
    const first = await evaluate(emitRandom)
    expect(await evaluate(emitRandom)).toEqual(first)
    expect(await evaluate(emitRandom, { seed: 2 })).not.toEqual(first)
    const traces = await harness.run(
      `export default (node: any) => { node.on('read', () => ({ type: 'read_ok', messages: [] })); node.log(Math.random()) }`,
      createPlan({ nodes: ['n1', 'n2', 'n3'] }),
    )
    expect(new Set(getLogs(traces[0])).size).toBe(3)
  })

  it('is reseeded on restart', async () => {
    const [before, after] = await evaluate(emitRandom, restart)
    expect(before).toBeDefined()
    expect(after).not.toEqual(before)
  })

  it('is uniform on [0, 1)', async () => {
    const code =
      'const counts = Array(10).fill(0); for (let i = 0; i < 1e5; i++) counts[Math.floor(Math.random() * 10)]++; emit(counts)'
    const [counts] = (await evaluate(code)) as [number[]]
    expect(counts).toHaveLength(10)
    // Six standard deviations of a count of 10,000 (binomial, 1 in 10): √(10⁵ × 0.1 × 0.9) ≈ 95.
    for (const count of counts) expect(Math.abs(count - 1e4)).toBeLessThan(6 * 95)
  })

  it('generates distinct version 4 UUIDs', async () => {
    const [uuids] = (await evaluate('emit(Array.from({ length: 100 }, () => crypto.randomUUID()))')) as [
      string[],
    ]
    expect(new Set(uuids).size).toBe(100)
    for (const uuid of uuids) {
      expect(uuid).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
    }
  })
})

describe('timers', () => {
  it('fire on schedule with their arguments', async () => {
    const code = `const at = (name: string) => (...args: any[]) => emit([name, node.now() - ${epoch}, ...args])
    setTimeout(at('timeout'), 100, 'a', 1)
    setImmediate(at('immediate'), 'b')
    let count = 0
    const ticking = setInterval((word: string) => { at('interval')(word); if (++count === 3) clearInterval(ticking) }, 40, 'c')`
    expect(await evaluate(code)).toEqual([
      ['immediate', 1, 'b'],
      ['interval', 40, 'c'],
      ['interval', 80, 'c'],
      ['timeout', 100, 'a', 1],
      ['interval', 120, 'c'],
    ])
  })

  it('can be canceled by any clear function, which ignores invalid IDs', async () => {
    const code = `clearTimeout(setInterval(() => emit('never'), 10)); clearInterval(setTimeout(() => emit('never'), 10))
    clearImmediate(setImmediate(() => emit('never'))); clearTimeout(undefined); clearTimeout('1' as any); clearTimeout({} as any)
    const late = setTimeout(() => { clearTimeout(late); emit('once') }, 10)`
    expect(await evaluate(code)).toEqual(['once'])
  })

  it('with the same deadline fire in creation order', async () => {
    const code = `setTimeout(() => emit(1), 20); setTimeout(() => { setTimeout(() => emit(4), 10) }, 10)
    node.after(20, () => emit(2)); setTimeout(() => emit(3), 20)`
    expect(await evaluate(code)).toEqual([1, 2, 3, 4])
  })

  it('wait at least 1 ms', async () => {
    const code = `for (const ms of [undefined, 0, -5, NaN, 'soon', null, 0.2]) setTimeout(() => emit(node.now() - ${epoch}), ms as any)`
    expect(await evaluate(code)).toEqual([1, 1, 1, 1, 1, 1, 1])
  })
})

describe('microtasks', () => {
  it('run in FIFO order, before timers', async () => {
    const code = `setTimeout(() => emit('timer'), 0)
    setImmediate(() => emit('immediate'))
    queueMicrotask(() => emit('microtask 1'))
    Promise.resolve().then(() => emit('promise 1')).then(() => emit('promise 2'))
    queueMicrotask(() => { emit('microtask 2'); queueMicrotask(() => emit('microtask 3')) })
    emit('now')`
    expect(await evaluate(code)).toEqual([
      'now',
      'microtask 1',
      'promise 1',
      'microtask 2',
      'promise 2',
      'microtask 3',
      'timer',
      'immediate',
    ])
  })

  it('are drained before the next message', async () => {
    const code = `let spins = 0
    const spin = async () => { for (; spins < 100; spins++) await null }
    node.on('go', () => { void spin() })
    node.on('check', () => { emit(spins) })`
    const operations = [request(100, 'n1', 'go', 'c1'), request(100, 'n1', 'check', 'c2')]
    expect(await evaluate(code, { operations })).toEqual([100])
  })
})

describe('structuredClone', () => {
  it('deep-copies every supported type', async () => {
    const code = `const original = {
      list: [1, , 'two', [3]], map: new Map([[{ key: 1 }, new Set([1])]]), date: new Date(5), pattern: /a+/gi, bytes: new Uint8Array([1, 2, 3]).subarray(1),
      view: new DataView(new ArrayBuffer(4), 1, 2), buffer: new ArrayBuffer(3), error: new RangeError('out'), nothing: null, absent: undefined, big: 10n,
    }
    const copy: any = structuredClone(original)
    original.list[3] = 'changed'; original.map.clear(); original.bytes[0] = 9`
    await expectValues(code, {
      'copy !== original': true,
      'copy.list.length': 4,
      '1 in copy.list': false,
      'copy.list[3]': [3],
      '[...copy.map].map(([key, value]: any) => [key, [...value]])': [[{ key: 1 }, [1]]],
      'copy.date.getTime()': 5,
      'String(copy.pattern)': '/a+/gi',
      '[...copy.bytes]': [2, 3],
      'copy.bytes instanceof Uint8Array': true,
      'copy.view.byteLength': 2,
      'copy.buffer.byteLength': 3,
      'copy.error instanceof RangeError': true,
      'copy.error.message': 'out',
      'copy.nothing': null,
      "'absent' in copy": true,
      'String(copy.big)': '10',
    })
  })

  it('preserves shared and circular references', async () => {
    const code = `const day = new Date(); const a: any = { day, again: day }; a.self = a; a.list = [a]
    const copy = structuredClone(a)
    emit([copy.self === copy, copy.list[0] === copy, copy.day === copy.again, copy.day === day])`
    expect(await evaluate(code)).toEqual([[true, true, true, false]])
  })

  it('keeps "__proto__" as a key like any other', async () => {
    const code = `const copy = structuredClone(JSON.parse('{ "__proto__": { "a": 1 } }')); emit([Object.keys(copy), copy.a === undefined])`
    expect(await evaluate(code)).toEqual([[['__proto__'], true]])
  })

  it.each(['() => 1', `Symbol('s')`, '{ deep: [() => 1] }', 'new WeakMap()', 'Promise.resolve()'])(
    'rejects %s',
    async (value) => {
      const code = `try { structuredClone(${value.startsWith('{') ? `(${value})` : value}); emit('copied') } catch (error: any) { emit(error instanceof Error) }`
      expect(await evaluate(code)).toEqual([true])
    },
  )
})

describe('the realm', () => {
  it('exposes no host or nondeterministic globals', async () => {
    const names = `process require module global fetch XMLHttpRequest WebSocket Worker
      Intl Temporal WeakRef FinalizationRegistry SharedArrayBuffer Atomics WebAssembly
      ShadowRealm localStorage navigator gc`.split(/\s+/)
    expect(await evaluate(`emit(${JSON.stringify(names)}.filter((name) => name in globalThis))`)).toEqual([
      [],
    ])
  })

  it('disallows code generation from strings', async () => {
    const code = `const attempts: any[] = [() => eval('1'), () => (0, eval)('1'), () => new Function('1'), () => (async () => {}).constructor('1'), () => (function* () {}).constructor('1')]
    emit(attempts.map((attempt) => { try { return attempt() } catch (error: any) { return error instanceof EvalError } }))`
    expect(await evaluate(code)).toEqual([[true, true, true, true, true]])
  })
})
