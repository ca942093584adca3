import { formatAllOf, type Mistake } from '#checks'
import { sentence, toldIn } from '../checks/told-hops.ts'

export const hopsNotIncremented: Mistake = {
  slug: 'hops-not-incremented',
  title: 'Hops do not count up',
  cause:
    'A node passes a value on with the number of hops that it got it with, or tells the hops of its sender.',
  fix: 'Send one hop more than you got: the node that gets the message is one farther away.',
  supersedes: ['gossip-forgets-hops'],
  /** Wherever it came from and however far, all nodes tell the same number of hops, or one too few. */
  evidence(run) {
    const told = toldIn(run)
    const wrong = told.find(({ arrival, hops }) => hops !== arrival.hops)
    if (wrong === undefined) return undefined
    const isConstant =
      told.every(({ hops }) => hops === wrong.hops) && told.some(({ arrival }) => arrival.hops > 1)
    const isOneShort = told.every(({ arrival, hops }) => hops === arrival.hops - 1)
    if (!isConstant && !isOneShort) return undefined
    const said = isConstant ? wrong.hops : 'one too few'
    return `${sentence(wrong)} In ${formatAllOf(told.length, 'answer')} of this run about values from other nodes it is ${said}.`
  },
}
