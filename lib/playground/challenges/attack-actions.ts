import type { AttackAction } from '../../rules/grader/challenge.ts'
import type { Body } from '../../simulator/protocol/message.ts'

/** Constructors for the actions of an attack. See `AttackAction`. */
export const attack = {
  send: (node: string, request: Body): AttackAction => ({ kind: 'send', node, request }),
  wait: (ms: number): AttackAction => ({ kind: 'wait', ms }),
  crash: (node: string): AttackAction => ({ kind: 'crash', node }),
  restart: (node: string): AttackAction => ({ kind: 'restart', node }),
  partition: (...side: string[]): AttackAction => ({ kind: 'partition', side }),
  heal: (): AttackAction => ({ kind: 'heal' }),
  skew: (node: string, ms: number): AttackAction => ({ kind: 'skew', node, ms }),
  drop: (to?: string): AttackAction => ({ kind: 'drop', to }),
}

/** Every ordered pair of different nodes. */
export function listPairs(nodes: string[]): [string, string][] {
  return nodes.flatMap((a) => nodes.filter((b) => b !== a).map((b): [string, string] => [a, b]))
}
