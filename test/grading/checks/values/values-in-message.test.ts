import { expect, it } from 'vitest'
import { findValuesInBody } from '../../../../lib/grading/checks/values/values-in-message.ts'
import type { Body, Value } from '../../../../lib/simulator/protocol/message.ts'
import { containsValue } from '../../../../lib/simulator/trace/trace-index.ts'

const values = new Set<Value>([7, '7', 8, 'eight'])

it.each<[string, Body, Value[]]>([
  ['a field', { type: 'a', message: 7 }, [7]],
  ['a list', { type: 'a', messages: ['7', 8, 9] }, ['7', 8]],
  ['a nested object', { type: 'a', by: { n1: { list: [{ value: 'eight' }] } } }, ['eight']],
  ['nothing: a part of a text, or the name of a field', { type: 'a', text: 'eighteen', eight: 1 }, []],
  ['nothing: the numbers of requests and answers', { type: 'eight', msg_id: 7, in_reply_to: 8 }, []],
])('values are found in %s, just as carries finds them', (_, body, expected) => {
  expect([...findValuesInBody(body, values)]).toEqual(expected)
  expect([...values].filter((value) => containsValue(body, value))).toEqual(expected)
})
