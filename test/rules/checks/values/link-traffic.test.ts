import { describe, expect, it } from 'vitest'
import { findNextExchange, findSilence } from '../../../../lib/rules/checks/values/link-traffic.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import type { TraceEvent } from '../../../../lib/simulator/trace/event.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

type Send = [at: number, from: string, body?: Body]

/** n1 stores 1111 at 10 ms and 2222 at 1 s. Timers send the script's messages, and those from 2 s to 3 s are lost. */
function simulateLink(...script: Send[]) {
  const run = simulateProgram(
    (node) => {
      const messages: unknown[] = []
      node.on('broadcast', ({ message }) => {
        messages.push(message)
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages }))
      node.on('sync', () => {})
      node.on('pull', (_, { src }) => node.send(src, { type: 'sync' }))
      for (const [at, from, body = { type: 'sync' }] of script)
        if (from === node.id) node.after(at, () => node.send(from === 'n1' ? 'n2' : 'n1', body))
    },
    {
      operations: [broadcast(10, 'n1', 1111), broadcast(1000, 'n1', 2222)],
      faults: [{ kind: 'loss', from: 2000, to: 3000, probability: 1 }],
    },
  )
  const since = run.replicas.learned(2222).get('n1') as TraceEvent
  const link = { from: 'n1', to: 'n2', value: 2222, since, until: 9000, isEncoded: false }
  const [transmission] = run.messages({ carrying: 2222 })
  const afterId = (transmission?.event ?? since).id
  return {
    silentAfter: findSilence(run, link, transmission)?.event.at,
    exchange: findNextExchange(run, link, afterId, transmission).map(({ event }) => event.at),
  }
}

const push = (at: number, value: number): Send => [at, 'n1', { type: 'sync', values: [value] }]
const ping = (at: number, from = 'n1'): Send => [at, from]

describe('findSilence', () => {
  it.each([
    ['three rounds that end before the value', [100, 200, 300], 300],
    ['only two rounds', [100, 200], undefined],
    ['rounds that continue after the value', [100, 200, 300, 1500], undefined],
    ['a last message that was lost', [2500], 2500],
    ['a lost message that another follows', [2500, 3500], undefined],
  ])('after %s', (_name, times, expected) => {
    expect(simulateLink(...times.map((at) => ping(at))).silentAfter).toBe(expected)
  })

  it('finds none if the sender pushed the value', () => {
    expect(simulateLink(push(2500, 2222)).silentAfter).toBeUndefined()
  })
})

describe('findNextExchange', () => {
  it.each<[string, Send[], number[]]>([
    ['nothing that is earlier, lost or past the deadline', [ping(500), ping(2500), ping(9500)], []],
    ['the next message, and the first one back', [ping(4000), ping(4500, 'n2'), ping(5000)], [4000, 4500]],
    ['a message with values before one without', [ping(4000), push(5000, 1111)], [5000]],
    ['the request that led to the message', [[4000, 'n2', { type: 'pull' }]], [4000, 4010]],
    [
      'what the sender heard after a lost copy',
      [push(2500, 2222), ping(3500, 'n2'), ping(4000)],
      [3500, 4000],
    ],
  ])('finds %s', (_name, script, expected) => {
    expect(simulateLink(...script).exchange).toEqual(expected)
  })
})
