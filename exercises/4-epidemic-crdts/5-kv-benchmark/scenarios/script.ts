import type { ScriptStep } from '#checks'
import type { Json } from '#trace'

/** Valid keys and values that break programs that use plain objects as maps or test for truthiness. */
export const edgeCases: { key: string; value: Json }[] = [
  { key: '', value: 'empty' },
  { key: 'zero', value: 0 },
  { key: '0', value: '' },
  { key: 'constructor', value: false },
  { key: '__proto__', value: { constructor: 1 } },
  { key: 'toString', value: null },
  { key: 'ü', value: [1, '1', [], { x: null }] },
  { key: 'one', value: '1' },
]

const expectWrite = (key: string, value: Json, id: number): ScriptStep => ({
  request: { type: 'bench_write', key, value },
  expect: { type: 'bench_write_ok', write_id: id },
})
const expectRead = (key: string, value: Json): ScriptStep => ({
  request: { type: 'bench_read', key },
  expect: { type: 'bench_read_ok', value },
})
const expectMissing = (key: string): ScriptStep => ({
  request: { type: 'bench_read', key },
  expect: ({ type, code }) =>
    type === 'error' && code === 20 ? undefined : 'expected error 20, because this key was never written',
})
const expectReport = (writes: number, keys: number): ScriptStep => ({
  request: { type: 'bench_report' },
  expect({ convergence_ms: _optional, ...reply }) {
    const counts = { total_writes: writes, total_gossip_msgs: 0, msgs_per_write: 0, keys_stored: keys }
    const expected = { type: 'bench_report_ok', ...counts }
    const mismatch = Object.entries(expected).find(([field, value]) => reply[field] !== value)
    return mismatch === undefined
      ? undefined
      : `expected "${mismatch[0]}" to be ${JSON.stringify(mismatch[1])}`
  },
})

/** Runs on a single node, so the gossip counters stay at 0. */
export const script: ScriptStep[] = [
  expectReport(0, 0),
  expectMissing('x'),
  expectMissing('constructor'),
  expectMissing('__proto__'),
  expectWrite('x', 1, 1),
  expectRead('x', 1),
  expectReport(1, 1),
  expectWrite('x', 2, 2),
  expectRead('x', 2),
  expectWrite('x', 2, 3),
  expectWrite('x', '2', 4),
  expectRead('x', '2'),
  expectMissing('X'),
  expectReport(4, 1),
  ...edgeCases.map(({ key, value }, index) => expectWrite(key, value, 5 + index)),
  ...edgeCases.map(({ key, value }) => expectRead(key, value)),
  expectWrite('zero', 7, 5 + edgeCases.length),
  expectWrite('zero', 0, 6 + edgeCases.length),
  expectRead('zero', 0),
  expectMissing('never written'),
  expectReport(6 + edgeCases.length, 1 + edgeCases.length),
]
