// The shopping cart that every lost-write experiment uses, and the one definition of a lost item.

import { isDeepStrictEqual } from 'node:util'
import type { Run } from '../../rules/checks/run.ts'
import { listItems } from '../../simulator/protocol/read-modify-write.ts'
import type { PlannedOperation } from '../../simulator/trace/plan.ts'
import { type PlannedWrite, raceKey } from './config.ts'

/** Items, in the order that they were added. */
export type Cart = string[]

export type CartTally = { acknowledged: string[]; lost: string[] }

/** The client reads the cart, takes the union of any siblings, and writes it back with `items` added. */
export function planCartUpdate({ at, client, node }: PlannedWrite, items: string[]): PlannedOperation[] {
  return [
    { at, client, node, body: { type: 'vv_read', key: raceKey } },
    { at, client, node, body: { type: 'vv_write', key: raceKey, value: [], context: {} }, appends: items },
  ]
}

/** The last read at each replica. */
export function listFinalReads(run: Run) {
  const reads = run.requests('vv_read', 'kv_read')
  return run.nodes.map((node) => reads.findLast((read) => read.node === node)?.reply?.body)
}

/** The items that every replica returns in the end, sorted. Undefined if the replicas disagree. */
export function findFinalCart(run: Run): Cart | undefined {
  const carts = listFinalReads(run).map((reply) => listItems(reply).map(String).sort())
  return carts.every((cart) => isDeepStrictEqual(cart, carts[0])) ? carts[0] : undefined
}

/**
 * An item is lost if it was acknowledged and isn't in the final cart, as in Jepsen's set test. Throws if the replicas
 * disagree, because there's no final cart then.
 */
export function tallyItems(run: Run): CartTally {
  const finalCart = findFinalCart(run)
  if (finalCart === undefined) throw new Error(`The replicas didn't converge in ${run.plan.scenario}.`)
  const written = run.exchanges('vv_write', 'write').flatMap(({ request }) => listItems(request).map(String))
  const acknowledged = [...new Set(written)]
  return { acknowledged, lost: acknowledged.filter((item) => !finalCart.includes(item)) }
}
