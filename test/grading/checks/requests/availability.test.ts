import { describe, expect, it } from 'vitest'
import { checkAvailability } from '../../../../lib/grading/checks/requests/availability.ts'
import { broadcastReplySchemas } from '../../../../lib/grading/scenarios/broadcast.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { blockingProgram, createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast } from '../../../support/run.ts'

const judged = (main: ProgramMain, plan: Parameters<typeof runPartitioned>[1] = {}) =>
  checkAvailability(runPartitioned(main, plan), broadcastReplySchemas, 1000)

const answeringAfter = (ms: number) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  node.on('broadcast', ({ message }, request) => {
    seen.add(message)
    node.after(ms, () => node.reply(request, { type: 'broadcast_ok' }))
  })
}

describe('both sides keep answering', () => {
  it('when nodes do not wait for each other', () => {
    expect(judged(createRetryingProgram(500))).toEqual({ kind: 'holds' })
  })

  it('when an answer takes as long as it may', () => {
    expect(judged(answeringAfter(1000))).toEqual({ kind: 'holds' })
  })

  it('when a late answer is one to a request made before the cut', () => {
    expect(judged(answeringAfter(1001), { operations: [broadcast(500, 'n1', 1)] })).toEqual({ kind: 'holds' })
  })

  it('when a cap ended the run before the answer was due', () => {
    expect(judged(answeringAfter(900), { caps: { events: 8 } })).toEqual({ kind: 'holds' })
  })
})

describe('a side stops answering', () => {
  it('when an answer waits for the other side, and the message says on what', () => {
    expect(expectFailure(judged(blockingProgram))).toEqual({
      kind: 'fails',
      at: 2000,
      message:
        'While the partition "halves" stood, from 1 s to 6 s, c1 sent n1 a "broadcast" at 2 s. A node should go on answering, within 1 s. n1 answered only at 6.02 s.',
      chain: [
        'On receiving it n1 sent n2 a "store"; the partition dropped what it sent to n2.',
        'It answered when a message from n2 arrived, at 6.02 s.',
      ],
    })
  })

  it('when an answer is a moment late', () => {
    expect(expectFailure(judged(answeringAfter(1001))).message).toContain('n1 answered only at 3 s.')
  })

  it('when no answer comes at all', () => {
    const silent = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', () => {})
    }
    expect(expectFailure(judged(silent))).toMatchObject({
      message: expect.stringContaining('n1 did not answer at all.'),
      chain: ['n1 received the request, and its handler of "broadcast" answered nothing.'],
    })
  })

  it('when it refuses, and its reason is repeated', () => {
    const refusing = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', () => {
        throw node.error(11, 'no majority')
      })
    }
    expect(expectFailure(judged(refusing)).message).toContain('At 2 s n1 answered error 11: no majority')
  })
})
