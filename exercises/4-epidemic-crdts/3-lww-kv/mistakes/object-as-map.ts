import { formatList, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { withoutIds } from '#trace'
import { readsIn } from '../checks/reads-alone.ts'
import { origin, Showing } from '../checks/shown-entries.ts'
import { type Winner, winnersIn } from '../checks/winning-entries.ts'

export const objectAsMap: Mistake = {
  slug: 'object-as-map',
  title: 'Keys are fields of a plain object',
  cause:
    'The store, or what is sent of it, is a plain object. It has a "constructor" and a "toString" before anybody writes, and to assign to "__proto__" makes no field of it.',
  fix: 'Keep entries in a Map. To send it, Object.fromEntries(map) is safe, and so is Object.entries(body.entries) to take it apart; entries[key] = … is not.',
  evidence: (run) => keepsKeysAsFields(run) ?? losesKeysOnTheWay(run),
}

/** Only under names that every plain object has, or treats in a way of its own, were answers wrong. */
function keepsKeysAsFields(run: Run): string | undefined {
  const wrong = readsIn(run).filter(({ isRight }) => !isRight)
  const [first] = wrong
  if (first === undefined || wrong.some(({ key }) => !(key in Object.prototype))) return undefined
  const { operation, key, held } = first
  const truth =
    held === undefined ? 'to which nothing had been written' : `which held ${formatValue(held.value)}`
  return `At ${formatTime(operation.invokedAt)} ${operation.node} was asked for the key ${formatValue(key)}, ${truth}, and answered ${formatValue(withoutIds(operation.reply?.body ?? { type: 'nothing' }))}. Keys of other names were answered rightly.`
}

/** Of all keys only those that every plain object treats in a way of its own never reached another node. */
function losesKeysOnTheWay(run: Run): string | undefined {
  if (run.trace.end.kind !== 'finished') return undefined
  const showing = new Showing(run)
  const end = { id: run.trace.events.length }
  const winners = winnersIn(run, showing)
  const lost = winners.filter(({ missing }) => missing.length > 0)
  const [first] = lost
  if (first === undefined || lost.length === winners.length) return undefined
  const isLostOnTheWay = ({ winner, reached }: Winner) =>
    reached.length === 0 &&
    winner.key in Object.prototype &&
    // What its own node did not keep was lost before.
    showing.at(winner.at, winner.key, end) === winner
  if (!lost.every(isLostOnTheWay)) return undefined
  return `${origin(first.winner)} ${formatList(first.missing)} never came to hold it. Entries of keys with other names went everywhere.`
}
