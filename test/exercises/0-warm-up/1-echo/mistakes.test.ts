import { expect, it } from 'vitest'
import grader from '../../../../exercises/0-warm-up/1-echo/grader/grader.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'
import { echoRequest, omitsInReplyTo, simulate } from './echoer.ts'

const evidence = createEvidenceFinder(grader)

const values: Json[] = ['hello', 0, '', 1, false, true, null, [[], 1, null], { a: 1 }]
const sequential = values.map((value) => echoRequest(value))
const concurrent = values.map((value, index) => echoRequest(value, `c${index + 1}`))

const neverReplies: ProgramMain = (node) => node.on('echo', () => {})
const hardcodesInReplyTo: ProgramMain = (node) =>
  node.on('echo', ({ echo }, { src }) => node.send(src, { type: 'echo_ok', echo, in_reply_to: 1 }))
const repliesLate: ProgramMain = (node) =>
  node.on(
    'echo',
    ({ echo }, message) => void node.after(5500, () => node.reply(message, { type: 'echo_ok', echo })),
  )
const sendsExtra: ProgramMain = (node) =>
  node.on('echo', ({ echo }, { src }) => {
    node.send(src, { type: 'note' })
    return { type: 'echo_ok', echo }
  })

type Case = [slug: string, situation: string, main: ProgramMain, operations?: typeof sequential]

it.each<Case>([
  ['missing-reply', 'a handler that never replies', neverReplies, concurrent],
  ['missing-in-reply-to', 'node.send in place of a reply', omitsInReplyTo],
  ['missing-in-reply-to', 'a constant in_reply_to', hardcodesInReplyTo],
])('detects %s for %s', (slug, _, main, operations = sequential) => {
  expect(evidence(slug, simulate(main, ...operations))).toBeDefined()
})

it.each<Case>([
  ['missing-in-reply-to', 'the reply is missing', neverReplies],
  ['missing-in-reply-to', 'the reply is late', repliesLate],
  ['missing-in-reply-to', 'an extra message accompanies the reply', sendsExtra],
])('does not report %s if %s', (slug, _, main, operations = sequential) => {
  expect(evidence(slug, simulate(main, ...operations))).toBeUndefined()
})
