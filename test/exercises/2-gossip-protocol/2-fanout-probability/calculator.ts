import type { Calculation } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/checks.ts'
import { planScript } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/scenarios.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { findSingleSenderFanout } from '../../../../lib/theory/independent-fanout.ts'
import { simulateProgram } from '../../../support/run.ts'

/** Returns the reply's fields, an error code, or undefined for no reply. */
export type Responder = (request: Body, index: number) => { [field: string]: unknown } | number | undefined

/** Sends the requests in order to a single node. */
export function runRequests(requests: Body[], respond: Responder): Run {
  let requestCount = 0
  const main = (node: Node) => {
    for (const type of ['calc_fanout', 'simulate_gossip']) {
      node.on(type, (body) => {
        const reply = respond(body, requestCount++)
        if (typeof reply === 'number') throw node.error(reply)
        return reply === undefined ? undefined : { type: `${type}_ok`, ...reply }
      })
    }
    node.on('read', () => ({ type: 'read_ok', messages: [] }))
  }
  return simulateProgram(main, planScript(requests))
}

export function calc(nodes: number, target: number, rounds: number, model?: string): Body {
  const request = { type: 'calc_fanout', nodes, target_prob: target, rounds }
  return model === undefined ? request : { ...request, model }
}

export function simulate(nodes: number, fanout: number, rounds: number, trials: number): Body {
  return { type: 'simulate_gossip', nodes, fanout, rounds, trials }
}

export const correctFanout = (params: Calculation) => findSingleSenderFanout(params, params.target)

export function findMinFanout({ nodes }: Calculation, isEnough: (fanout: number) => boolean): number {
  let fanout = 1
  while (fanout < nodes - 1 && !isEnough(fanout)) fanout++
  return fanout
}
