import type { Attack, AttackAction } from '../../rules/grader/challenge.ts'
import type { Body } from '../../simulator/protocol/message.ts'

/** Constructors for the actions of an attack. See `AttackAction`. */
export const attack = {
  send: (node: string, request: Body): AttackAction => ({ kind: 'send', node, request }),
  wait: (ms: number): AttackAction => ({ kind: 'wait', ms }),
  pause: (ms: number): AttackAction => ({ kind: 'pause', ms }),
  waitForSend: (node: string): AttackAction => ({ kind: 'wait-for-send', node }),
  crash: (node: string): AttackAction => ({ kind: 'crash', node }),
  restart: (node: string): AttackAction => ({ kind: 'restart', node }),
  partition: (...side: string[]): AttackAction => ({ kind: 'partition', side }),
  heal: (): AttackAction => ({ kind: 'heal' }),
  skew: (node: string, ms: number): AttackAction => ({ kind: 'skew', node, ms }),
  drop: (to?: string): AttackAction => ({ kind: 'drop', to }),
}

const dayMs = 86_400_000
const yearMs = 365 * dayMs

/** The search and the learner choose from the same amounts. */
export const longWaitsMs = [10_000, 60_000, 600_000]
export const pausesMs = [3_600_000, 30 * dayMs, yearMs]
export const largeSkewsMs = [dayMs, 30 * yearMs]

/** The program gets time to set its timers, and to act on them. One timeout may start another, so the pause repeats. */
export const longPauses: Attack[] = pausesMs.map((ms) => [
  ...[1, 2, 3].flatMap(() => [attack.wait(1000), attack.pause(ms)]),
  attack.wait(3000),
])

/** Ways to wait out a program's timeouts, shortest first. */
export const longWaits: Attack[] = [...longWaitsMs.map((ms) => [attack.wait(ms + 1000)]), ...longPauses]

/** Every ordered pair of different nodes. */
export function listPairs(nodes: string[]): [string, string][] {
  return nodes.flatMap((a) => nodes.filter((b) => b !== a).map((b): [string, string] => [a, b]))
}
