import { formatDuration, pluralize } from '../../../common/format.ts'
import type { DataRace } from '../../../simulator/trace/event.ts'

/** The outcome of a run with Go's race detector. `requests` counts the requests that were answered. */
export type RaceCheck =
  | { kind: 'race'; race: DataRace }
  | { kind: 'no-race'; nodes: number; requests: number; durationMs: number }
  | { kind: 'unfinished'; error: string }

/** For a Go program that passed without `--race`. */
export const uncheckedRacesNote = "Data races weren't checked. To check for them, add --race."

export function describeRaceCheck(check: Exclude<RaceCheck, { kind: 'race' }>): string {
  switch (check.kind) {
    case 'no-race': {
      const requests = pluralize(check.requests, 'request')
      const nodes = pluralize(check.nodes, 'real node')
      return `Go's race detector found no race in ${requests} to ${nodes}, in ${formatDuration(check.durationMs)}.`
    }
    case 'unfinished':
      return `Data races weren't checked, because the run with the race detector failed. ${check.error}`
  }
}
