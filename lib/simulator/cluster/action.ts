import type { InFlightMessage } from './crash-after-send.ts'

/** What waits in the simulation's queue for its time. */
export type SimAction = { kind: 'deliver'; inFlight: InFlightMessage } | { kind: 'do'; run: () => void }
