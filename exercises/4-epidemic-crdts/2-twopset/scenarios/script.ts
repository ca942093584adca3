import { formatList, formatValue, type ScriptStep } from '#checks'
import type { Body, Value } from '#trace'
import { addRequest, mergeRequest, removeRequest } from './histories.ts'

const add = (element: Value): ScriptStep => ({ request: addRequest(element), expect: { type: 'add_ok' } })
const remove = (element: Value): ScriptStep => ({
  request: removeRequest(element),
  expect: { type: 'remove_ok' },
})
const merge = (adds: Value[], removes: Value[]): ScriptStep => ({
  request: mergeRequest(adds, removes),
  expect: { type: 'merge_ok' },
})
const read = (expected: Value[]): ScriptStep => ({
  request: { type: 'read' },
  expect({ elements }: Body) {
    if (!Array.isArray(elements)) return 'expected "elements" to be an array'
    const missing = expected.filter((element) => !elements.includes(element))
    const extra = elements.filter((element) => !expected.includes(element as Value))
    if (missing.length > 0) return `"elements" is missing ${formatList(missing.map(formatValue))}`
    if (extra.length > 0) return `${formatList(extra.map(formatValue))} should stay removed`
    return elements.length === expected.length ? undefined : '"elements" contains a duplicate'
  },
})

/** Checks only the error code; any error text is allowed. */
const removeAbsent = (element: Value): ScriptStep => ({
  request: removeRequest(element),
  expect({ type, code }: Body) {
    return type === 'error' && code === 20 ? undefined : 'expected error 20 for an absent element'
  },
})

export const script: ScriptStep[] = [
  read([]),
  removeAbsent('unknown'),
  // Removal is permanent.
  add('x'),
  add('x'),
  read(['x']),
  remove('x'),
  read([]),
  removeAbsent('x'),
  add('x'),
  read([]),
  removeAbsent('x'),
  // A rejected remove leaves no tombstone.
  removeAbsent('y'),
  add('y'),
  read(['y']),
  // Merges carry adds, tombstones or both.
  merge([], []),
  merge(['a', 'b', 'b'], ['a']),
  read(['y', 'b']),
  removeAbsent('a'),
  merge(['x', 'a', 'c'], []),
  read(['y', 'b', 'c']),
  merge([], ['b', 'c', 'c']),
  read(['y']),
  add('b'),
  read(['y']),
  // Tombstones can arrive before their elements.
  merge([], ['late', 'later']),
  removeAbsent('late'),
  add('late'),
  merge(['later', 'z'], []),
  read(['y', 'z']),
  remove('z'),
  merge(['z'], []),
  // Edge-case values.
  merge([1, '1', 0, '', '__proto__', 'constructor'], [2, '2']),
  remove('1'),
  remove(0),
  remove('__proto__'),
  add(2.5),
  read(['y', 1, '', 'constructor', 2.5]),
  removeAbsent('2'),
  remove(''),
  removeAbsent(''),
  remove(1),
  merge([1, '1', 0, ''], []),
  read(['y', 'constructor', 2.5]),
]
