import { describe, expect, it } from 'vitest'
import { checkReplies } from '../../../../lib/grading/checks/requests/replies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Message } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { request, simulateProgram } from '../../../support/run.ts'

const nodes = ['n1', 'n2', 'n3']

/** Asks the next node and answers a client with error 0 a second later; `answers` says who answers a node, and when. */
function asker(next: { [node: string]: string }, answers: { [node: string]: number }) {
  return (node: Node) => {
    node.on('go', (_body, message) => {
      const to = next[node.id]
      const isAsked = asked.has(node.id)
      asked.add(node.id)
      if (to !== undefined && !isAsked) node.rpc(to, { type: 'go' }).catch(() => {})
      const ms = isClient(message) ? 1000 : answers[node.id]
      const answer = isClient(message) ? { type: 'error', code: 0, text: 'too late' } : { type: 'go_ok' }
      if (ms !== undefined) node.after(ms, () => node.reply(message, answer))
    })
  }
}
const asked = new Set<string>()
const isClient = ({ src }: Message) => src.startsWith('c')

function whyLate(next: { [node: string]: string }, answers: { [node: string]: number }) {
  asked.clear()
  const plan: Partial<Plan> = { nodes, operations: [{ ...request(100, 'n1', 'go'), timeoutMs: 3000 }] }
  const ran = simulateProgram(asker(next, answers), { ...plan, until: 5000 })
  return expectFailure(checkReplies(ran, { go: { type: 'go_ok', fields: [] } }))
}

describe('who waited for whom is told', () => {
  it('when a node gave up waiting for one that waited itself', () => {
    const { message, chain } = whyLate({ n1: 'n2', n2: 'n3' }, { n2: 1500, n3: 1400 })
    expect(message).toBe(
      'c1 sent n1 a "go" at 100 ms and expected "go_ok". n1 first waited for an answer from n2, in vain, and answered with error 0 at 1.1 s.',
    )
    expect(chain).toEqual(['n1 waited for n2, n2 for n3.'])
  })

  it('when they waited in a circle', () => {
    const { chain } = whyLate({ n1: 'n2', n2: 'n3', n3: 'n1' }, { n1: 1200, n2: 1500, n3: 1400 })
    expect(chain).toEqual(['n1 waited for n2, n2 for n3, n3 for n1: a circle.'])
  })

  it('when the last of them never answered', () => {
    const { chain } = whyLate({ n1: 'n2', n2: 'n3' }, {})
    expect(chain).toEqual(['n1 waited for n2, n2 for n3, and n3 never answered.'])
  })

  it('but not when the node waited for one that waited for nobody', () => {
    const { message } = whyLate({ n1: 'n2' }, {})
    expect(message).toBe('c1 sent n1 a "go" at 100 ms and expected "go_ok". n1 answered error 0: too late.')
  })
})
