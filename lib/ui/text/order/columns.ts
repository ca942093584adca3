import type { MessageStep } from '../../../simulator/trace/causality.ts'

/** By name, unless a message would seem to end at somebody's event that it only passes: then in another order. */
export function chooseColumnOrder(part: readonly MessageStep[]): string[] {
  const names = [...new Set(part.map(({ participant }) => participant))].sort(byName)
  const orders = permutationsOf(names).map((order) => ({ order, hits: hitsIn(order, part) }))
  return orders.reduce((best, other) => (other.hits < best.hits ? other : best)).order
}

/** How often a message runs over an event that it has nothing to do with. */
function hitsIn(order: readonly string[], part: readonly MessageStep[]): number {
  const columns = part.map(({ participant }) => order.indexOf(participant))
  const at = (row: number) => columns[row] ?? 0
  return findMessageRows(part).reduce((sum, { sendRow, deliverRow }) => {
    const isHit = (column: number, row: number) => {
      const share = (column - at(sendRow)) / (at(deliverRow) - at(sendRow))
      return share > 0 && share < 1 && Math.abs(sendRow + share * (deliverRow - sendRow) - row) < 0.75
    }
    return sum + columns.filter(isHit).length
  }, 0)
}

/** The rows in which each message leaves and arrives. */
export function findMessageRows(part: readonly MessageStep[]): { sendRow: number; deliverRow: number }[] {
  return part.flatMap(({ event }, arrived) => {
    if (event.kind !== 'deliver') return []
    const left = part.findIndex((one) => one.event.kind === 'send' && one.event.message === event.message)
    return left === -1 ? [] : [{ sendRow: left, deliverRow: arrived }]
  })
}

/** In order: the list as it is comes first. */
function permutationsOf(names: readonly string[]): string[][] {
  if (names.length < 2) return [[...names]]
  return names.flatMap((name, index) =>
    permutationsOf(names.toSpliced(index, 1)).map((others) => [name, ...others]),
  )
}

/** n2 before n10. */
function byName(one: string, two: string): number {
  return one.localeCompare(two, 'en', { numeric: true })
}
