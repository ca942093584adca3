import { describe, expect, it } from 'vitest'
import { checkScript, type ScriptedRequest } from '../../../../lib/rules/checks/requests/script.ts'
import { scriptBroadcast, scriptRead } from '../../../../lib/rules/scenarios/broadcast.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import { ignoresBroadcasts, storeOnlyProgram } from '../../../support/programs.ts'
import { simulateProgram } from '../../../support/run.ts'

const writeOne = scriptBroadcast(1)
const expectRead = (...messages: (number | string)[]) => scriptRead(messages)

function check(steps: ScriptedRequest[], main: (node: Node) => void = storeOnlyProgram) {
  const operations = steps.map(({ request }) => ({ at: 0, client: 'c1', node: 'n1', body: request }))
  return checkScript(simulateProgram(main, { nodes: ['n1'], operations }), steps)
}

describe('checkScript passes', () => {
  it.each<[string, ScriptedRequest[]]>([
    ['when every reply matches', [expectRead(), writeOne, expectRead(1)]],
    ['regardless of array order', [writeOne, scriptBroadcast('a'), expectRead('a', 1)]],
    [
      'when a validator reports no mismatch',
      [{ request: { type: 'read' }, expect: ({ type }) => (type === 'read_ok' ? undefined : 'no') }],
    ],
  ])('%s', (_, steps) => {
    expect(check(steps)).toEqual({ kind: 'holds' })
  })
})

describe('checkScript fails', () => {
  it('at the first reply that differs', () => {
    expect(check([writeOne, expectRead(2), expectRead(3)])).toMatchObject({
      reason: 'missing-item',
      at: 0,
      message: expect.stringContaining('"messages" is missing 2.'),
      steps: [{ node: 'n1' }, { node: 'n1', text: expect.stringContaining('"messages":[1]') }],
    })
  })

  it.each([
    [{ type: 'count_ok', sent: 3, peers: 2 }, 'wrong-field'],
    [{ type: 'count_ok', peers: 2 }, 'missing-field'],
    [{ type: 'counted', sent: 2, peers: 2 }, 'wrong-reply-type'],
  ])('when the reply is %j', (reply, reason) => {
    const step: ScriptedRequest = {
      request: { type: 'count' },
      expect: { type: 'count_ok', sent: 2, peers: 2 },
    }
    const main = (node: Node) => node.on('count', () => reply)
    expect(check([step], main)).toMatchObject({
      reason,
      steps: [{ text: expect.stringContaining(JSON.stringify(reply)) }],
    })
  })

  it('when an array has an extra item', () => {
    expect(check([writeOne, expectRead()])).toMatchObject({ reason: 'extra-item' })
  })

  it('when the reply has 1 instead of "1"', () => {
    expect(check([writeOne, expectRead('1')]).kind).toBe('fails')
  })

  it('when an array has a duplicate', () => {
    const readDuplicates = (node: Node) => {
      storeOnlyProgram(node)
      node.on('read', () => ({ type: 'read_ok', messages: [1, 1] }))
    }
    expect(check([writeOne, expectRead(1)], readDuplicates)).toMatchObject({ reason: 'duplicate-item' })
  })

  it('with at most three earlier exchanges as context', () => {
    const steps = [expectRead(), expectRead(), expectRead(), expectRead(), expectRead(), expectRead(1)]
    expect(expectFailure(check(steps)).steps).toHaveLength(4)
  })

  it('when a repeated request gets no reply', () => {
    const onlyOnce = (node: Node) => {
      let count = 0
      node.on('broadcast', () => (count++ === 0 ? { type: 'broadcast_ok' } : undefined))
    }
    expect(check([writeOne, writeOne], onlyOnce)).toMatchObject({ reason: 'no-reply-to-repeat' })
  })

  it('when there is no reply', () => {
    expect(check([writeOne, expectRead()], ignoresBroadcasts)).toMatchObject({
      reason: 'no-reply',
      steps: [{ kind: 'missing', node: 'n1' }],
    })
  })

  it('when the run ends before the request is sent', () => {
    const steps = [writeOne, writeOne, writeOne]
    const run = simulateProgram(storeOnlyProgram, { nodes: ['n1'], operations: [], until: 500 })
    expect(checkScript(run, steps)).toMatchObject({ reason: 'no-reply' })
  })

  it('when a validator reports a problem, and quotes it', () => {
    const step: ScriptedRequest = { request: { type: 'read' }, expect: () => 'custom mismatch' }
    expect(check([step])).toMatchObject({
      reason: 'wrong-reply',
      message: expect.stringContaining('custom mismatch'),
    })
  })
})
