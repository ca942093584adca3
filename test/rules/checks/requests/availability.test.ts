import { describe, expect, it } from 'vitest'
import { checkAvailability } from '../../../../lib/rules/checks/requests/availability.ts'
import { broadcastReplySchemas } from '../../../../lib/rules/scenarios/broadcast.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { blockingProgram, createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { ignoresBroadcasts, installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast } from '../../../support/run.ts'

const check = (main: ProgramMain, plan: Parameters<typeof runPartitioned>[1] = {}) =>
  checkAvailability(runPartitioned(main, plan), broadcastReplySchemas, 1000)

const replyAfter = (ms: number) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  node.on('broadcast', ({ message }, request) => {
    seen.add(message)
    node.after(ms, () => node.reply(request, { type: 'broadcast_ok' }))
  })
}

it.each([
  ['nodes do not wait for each other', createRetryingProgram(500), {}],
  ['a reply arrives exactly at the deadline', replyAfter(1000), {}],
  ['the slow request precedes the partition', replyAfter(1001), { operations: [broadcast(500, 'n1', 1)] }],
  ['a cap stops the run before the deadline', replyAfter(900), { caps: { events: 8 } }],
])('checkAvailability passes when %s', (_, main, plan) => {
  expect(check(main, plan)).toEqual({ kind: 'holds' })
})

describe('checkAvailability fails', () => {
  it('when a node waits for the other side, and blames the dropped message', () => {
    expect(check(blockingProgram)).toMatchObject({
      reason: 'late-reply',
      at: 2000,
      steps: [
        { kind: 'partition', at: 1000 },
        { kind: 'send', at: 2000 },
        { link: { from: 'n1', to: 'n2' }, isCause: true },
        { kind: 'deliver', at: 6020, text: expect.stringMatching(/n1.*n2/) },
        { kind: 'send', at: 6020 },
      ],
    })
  })

  it('when a reply is 1 ms late', () => {
    expect(check(replyAfter(1001))).toMatchObject({ reason: 'late-reply' })
  })

  it('when there is no reply', () => {
    expect(check(ignoresBroadcasts)).toMatchObject({ reason: 'no-reply' })
  })

  it('when the reply is an error, and quotes it', () => {
    const rejectWrites = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', () => {
        throw node.error(11, 'no majority')
      })
    }
    expect(check(rejectWrites)).toMatchObject({
      reason: 'error-reply',
      message: expect.stringContaining('no majority'),
    })
  })
})
