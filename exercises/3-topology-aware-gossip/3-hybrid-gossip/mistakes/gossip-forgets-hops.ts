import { type FirstArrival, findFirstArrivals, formatAllOf, type Mistake, type Run } from '#checks'
import { sentence, toldIn } from '../checks/told-hops.ts'

export const gossipForgetsHops: Mistake = {
  slug: 'gossip-forgets-hops',
  title: 'Gossip carries no hops',
  cause:
    'What comes by gossip is given a number of hops of its own, such as 1, or that of the node that sent it. A value that comes by gossip has made all the hops before.',
  fix: 'Let each value in gossip travel with the hops of the node that tells it, and add one.',
  /** Hops are right for what came by the tree, and for what came by gossip one and the same number, or one too few. */
  evidence(run) {
    const told = toldIn(run)
    const tree = told.filter(({ arrival }) => arrival.via === 'tree')
    const gossip = told.filter(({ arrival }) => arrival.via === 'gossip')
    const wrong = gossip.find(({ arrival, hops }) => hops !== arrival.hops)
    if (wrong === undefined || tree.length === 0) return undefined
    // What goes on along the tree after gossip brought it counts on from the wrong number.
    if (tree.some(({ arrival, hops }) => hops !== arrival.hops && isAllTree(run, arrival))) return undefined
    const isConstant = gossip.every(({ hops }) => hops === wrong.hops)
    const isOneShort = gossip.every(({ arrival, hops }) => hops === arrival.hops - 1)
    if (!isConstant && !isOneShort) return undefined
    const said = isConstant ? wrong.hops : 'one too few'
    return `${sentence(wrong)} In ${formatAllOf(gossip.length, 'answer')} of this run about values that came by gossip it is ${said}; for those that came by the tree it is right.`
  },
}

function isAllTree(run: Run, arrival: FirstArrival): boolean {
  const arrivals = findFirstArrivals(run)
  for (
    let at: FirstArrival | undefined = arrival;
    at !== undefined;
    at = arrivals.get(`${at.from} ${at.key}`)
  )
    if (at.via === 'gossip') return false
  return true
}
