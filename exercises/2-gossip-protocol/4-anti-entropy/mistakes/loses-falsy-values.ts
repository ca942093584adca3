import { cite, formatTime, formatType, type Mistake } from '#checks'
import { findClientWrites } from '../checks/client-writes.ts'

export const losesFalsyValues: Mistake = {
  slug: 'loses-falsy-values',
  title: 'Falsy values are dropped',
  cause:
    'A truthiness test such as if (value), value || … or filter(Boolean) drops 0 and "" along with null.',
  fix: 'Replace the truthiness test with an explicit one, such as values !== null or seen.has(value).',
  *evidence(run) {
    const writes = findClientWrites(run)
    const lost = writes.filter(({ isStored }) => !isStored)
    const zero = lost.find(({ value }) => value === 0)
    const empty = lost.find(({ value }) => value === '')
    if (zero === undefined || empty === undefined || zero.requestType !== empty.requestType) return
    if (lost.some(({ value }) => value !== 0 && value !== '')) return
    if (!writes.some(({ isStored, requestType }) => isStored && requestType === zero.requestType)) return
    yield cite(
      [zero.operation, empty.operation],
      `${zero.node} never stored 0 (received at ${formatTime(zero.at)}), and ${empty.node} never stored "" (received at ${formatTime(empty.at)}). Every other value sent in ${formatType(zero.requestType)} was stored.`,
    )
  },
}
