import type { NetworkView } from '../../text/network/network.ts'

// Placeholder: the `table` helper's version replaces this whole file.
export const hasPropagation = (network: NetworkView) => network.propagation.values.length > 0
export const hasRounds = (_network: NetworkView) => false
export const PropagationTable = (_props: Record<string, unknown>) => null
