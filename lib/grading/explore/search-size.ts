import { pluralize } from '../../common/format.ts'

/** The bounds of a search. `faults` is the maximum per schedule. */
export type SearchSize = { nodes: number; values: number; faults: number }

/** "2 nodes, 2 values, 1 fault" */
export function formatSearchSize({ nodes, values, faults }: SearchSize): string {
  return [pluralize(nodes, 'node'), pluralize(values, 'value'), pluralize(faults, 'fault')].join(', ')
}
