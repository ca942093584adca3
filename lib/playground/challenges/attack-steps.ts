import type { AttackStep } from '../../rules/grader/challenge.ts'
import type { Body } from '../../simulator/protocol/message.ts'

/** Constructors for the steps of an attack. See `AttackStep`. */
export const attack = {
  send: (node: string, request: Body): AttackStep => ({ kind: 'send', node, request }),
  wait: (ms: number): AttackStep => ({ kind: 'wait', ms }),
  waitForSend: (node: string): AttackStep => ({ kind: 'wait-for-send', node }),
  crash: (node: string): AttackStep => ({ kind: 'crash', node }),
  restart: (node: string): AttackStep => ({ kind: 'restart', node }),
  partition: (...side: string[]): AttackStep => ({ kind: 'partition', side }),
  heal: (): AttackStep => ({ kind: 'heal' }),
  skew: (node: string, ms: number): AttackStep => ({ kind: 'skew', node, ms }),
  drop: (to?: string): AttackStep => ({ kind: 'drop', to }),
}

/** Every ordered pair of different nodes. */
export function listPairs(nodes: string[]): [string, string][] {
  return nodes.flatMap((a) => nodes.filter((b) => b !== a).map((b): [string, string] => [a, b]))
}
