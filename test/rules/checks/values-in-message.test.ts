import { expect, it } from 'vitest'
import { findValuesInBody } from '../../../lib/rules/checks/values-in-message.ts'
import type { Body, Value } from '../../../lib/simulator/protocol/message.ts'
import { containsValue } from '../../../lib/simulator/trace/trace-index.ts'

const values = new Set<Value>([7, '7', 8, 'eight'])

it.each<[string, Body, Value[]]>([
  ['a field', { type: 'a', message: 7 }, [7]],
  ['an array', { type: 'a', messages: ['7', 8, 9] }, ['7', 8]],
  ['a nested object', { type: 'a', byNode: { n1: { list: [{ value: 'eight' }] } } }, ['eight']],
  ['substrings and field names', { type: 'a', text: 'eighteen', eight: 1 }, []],
  ['null', { type: 'a', message: null }, []],
  ['headers', { type: 'eight', msg_id: 7, in_reply_to: 8 }, []],
])('findValuesInBody agrees with containsValue on %s', (_, body, expected) => {
  expect([...findValuesInBody(body, values)]).toEqual(expected)
  expect([...values].filter((value) => containsValue(body, value))).toEqual(expected)
})
