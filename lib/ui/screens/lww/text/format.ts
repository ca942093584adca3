import { formatTimestamp } from '../../../../common/format.ts'
import type { RaceOutcome, RaceWrite } from '../../../../demos/lww/outcome.ts'
import type { ValuesByReplica } from '../../../../demos/lww/steps.ts'
import type { ConflictMode } from '../../../../grading/checks/versions/versions.ts'
import { formatVector } from '../../../../simulator/protocol/version-vector.ts'

export const strategyNames: { [mode in ConflictMode]: string } = {
  lww: 'last writer wins',
  vv: 'version vectors',
}

export function findWriteByName({ writes, resolution }: RaceOutcome, name: string): RaceWrite | undefined {
  return [...writes, ...(resolution === undefined ? [] : [resolution.write])].find(
    (write) => write.name === name,
  )
}

/** A version with its timestamp or vector: "milk (2.464 s)" or "milk {c1:2}". */
export function formatVersion(name: string, mode: ConflictMode, outcome: RaceOutcome): string {
  const write = findWriteByName(outcome, name)
  if (write === undefined) return name
  if (mode === 'lww') return `${name} (${formatTimestamp(write.localTime)})`
  return write.vc === undefined ? name : `${name} ${formatVector(write.vc)}`
}

export function formatVersions(names: string[], mode: ConflictMode, outcome: RaceOutcome): string {
  return names.length === 0 ? 'nothing' : names.map((name) => formatVersion(name, mode, outcome)).join(' | ')
}

/** Lists each replica's state, or a single state if they all agree. */
export function formatReplicaStates(values: ValuesByReplica, format: (names: string[]) => string): string {
  const states = Object.entries(values).map(([node, names]) => ({ node, text: format(names) }))
  const [first] = states
  if (first !== undefined && states.every((state) => state.text === first.text))
    return `${bothOrAll(states.length)}: ${first.text}`
  return states.map((state) => `${state.node}: ${state.text}`).join(', ')
}

export function bothOrAll(replicas: number): string {
  return replicas === 2 ? 'both' : 'all'
}
