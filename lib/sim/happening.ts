import type { Departure } from './last-words.ts'

/** What waits in the simulation's queue for its time. */
export type Happening = { kind: 'deliver'; departure: Departure } | { kind: 'do'; act: () => void }
