import { permutations } from '../../../grading/scenarios/isolated.ts'
import type { MessageStep } from '../../../simulator/trace/causality.ts'

/** Picks the column order in which the fewest arrows cross an unrelated event. Ties go to name order. */
export function chooseColumnOrder(steps: readonly MessageStep[]): string[] {
  const names = [...new Set(steps.map(({ participant }) => participant))].sort(byName)
  const orders = permutations(names).map((order) => ({ order, crossings: countCrossings(order, steps) }))
  return orders.reduce((best, other) => (other.crossings < best.crossings ? other : best)).order
}

function countCrossings(order: readonly string[], steps: readonly MessageStep[]): number {
  const columns = steps.map(({ participant }) => order.indexOf(participant))
  const columnAt = (row: number) => columns[row] ?? 0
  return findMessageRows(steps).reduce((sum, { sendRow, deliverRow }) => {
    const isCrossed = (column: number, row: number) => {
      const fraction = (column - columnAt(sendRow)) / (columnAt(deliverRow) - columnAt(sendRow))
      return (
        fraction > 0 && fraction < 1 && Math.abs(sendRow + fraction * (deliverRow - sendRow) - row) < 0.75
      )
    }
    return sum + columns.filter(isCrossed).length
  }, 0)
}

export function findMessageRows(steps: readonly MessageStep[]): { sendRow: number; deliverRow: number }[] {
  return steps.flatMap(({ event }, deliverRow) => {
    if (event.kind !== 'deliver') return []
    const sendRow = steps.findIndex(
      (step) => step.event.kind === 'send' && step.event.message === event.message,
    )
    return sendRow === -1 ? [] : [{ sendRow, deliverRow }]
  })
}

/** n2 before n10. */
function byName(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true })
}
