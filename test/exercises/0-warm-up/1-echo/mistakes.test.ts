import { expect, it } from 'vitest'
import grader from '../../../../exercises/0-warm-up/1-echo/grader.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'
import { echoRequest, omitsInReplyTo, repliesWithLatest, replyWith, simulate } from './echoer.ts'

const evidence = createEvidenceFinder(grader)

const values: Json[] = ['hello', 0, '', 1, false, true, null, [[], 1, null], { a: 1 }]
const sequential = values.map((value) => echoRequest(value))
const concurrent = values.map((value, index) => echoRequest(value, `c${index + 1}`))

const convertNonStrings = (convert: (echo: Json) => string) =>
  replyWith((echo) => (typeof echo === 'string' ? echo : convert(echo)))
const neverReplies: ProgramMain = (node) => node.on('echo', () => {})
const ignoresFalsy: ProgramMain = (node) => {
  node.on('echo', ({ echo }) => (echo ? { type: 'echo_ok', echo } : undefined))
}
const repliesWithFirst: ProgramMain = (node) => {
  let first: Json
  node.on('echo', ({ echo }, message) => {
    if (first === undefined) first = echo
    node.after(5, () => node.reply(message, { type: 'echo_ok', echo: first }))
  })
}
const sendsExtra: ProgramMain = (node) =>
  node.on('echo', ({ echo }, { src }) => {
    node.send(src, { type: 'note' })
    return { type: 'echo_ok', echo }
  })

type Case = [slug: string, situation: string, main: ProgramMain, operations?: typeof sequential]

it.each<Case>([
  ['value-as-text', 'String', replyWith(String)],
  ['value-as-text', 'JSON.stringify', convertNonStrings(JSON.stringify)],
  ['value-as-text', 'indented JSON', convertNonStrings((echo) => JSON.stringify(echo, null, 2))],
  ['empty-values', 'replaced falsy values', replyWith((echo) => echo || 'default')],
  ['empty-values', 'unanswered falsy values', ignoresFalsy, concurrent],
  ['last-request', 'a value that a concurrent request overwrote', repliesWithLatest, concurrent],
  ['answers-nothing', 'a handler that never replies', neverReplies, concurrent],
  ['no-in-reply-to', 'node.send in place of a reply', omitsInReplyTo],
  ['same-type', 'a handler that returns the request', (node) => node.on('echo', (body) => body)],
])('detects %s for %s', (slug, _, main, operations = sequential) => {
  expect(evidence(slug, simulate(main, ...operations))).toBeDefined()
})

it.each<Case>([
  ['value-as-text', 'strings change too', replyWith(JSON.stringify)],
  [
    'value-as-text',
    'only numbers change',
    replyWith((echo) => (typeof echo === 'number' ? `${echo}` : echo)),
  ],
  ['value-as-text', 'arrays become "list"', replyWith((echo) => (Array.isArray(echo) ? 'list' : `${echo}`))],
  ['value-as-text', 'all non-strings become an unrelated string', convertNonStrings(() => 'unrelated')],
  ['empty-values', 'some falsy values survive', replyWith((echo) => echo ?? 'default')],
  ['empty-values', 'truthy values are lost too', replyWith(() => 'default')],
  ['answers-nothing', 'only falsy values get no reply', ignoresFalsy, concurrent],
  ['last-request', 'the value is from an earlier request', repliesWithFirst, concurrent],
  ['last-request', 'the requests are sequential', repliesWithLatest],
  [
    'last-request',
    'the value is from a later sequential request',
    replyWith((echo) => (echo === 0 ? 1 : echo)),
  ],
  ['same-type', 'the reply is an error', () => {}],
  ['no-in-reply-to', 'the reply is missing', neverReplies],
  ['no-in-reply-to', 'an extra message accompanies the reply', sendsExtra],
])('does not report %s if %s', (slug, _, main, operations = sequential) => {
  expect(evidence(slug, simulate(main, ...operations))).toBeUndefined()
})
