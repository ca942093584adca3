import type { RaceOutcome, RaceWrite } from '../../../demos/lww/outcome.ts'
import type { ValuesByReplica } from '../../../demos/lww/steps.ts'
import { formatTimestamp } from '../../../grading/checks/format.ts'
import { formatVector } from '../../../grading/checks/versions/version-vector.ts'
import type { ConflictMode } from '../../../grading/checks/versions/versions.ts'

/** What the two rules are called. */
export const strategyNames: { [mode in ConflictMode]: string } = {
  lww: 'last writer wins',
  vv: 'version vectors',
}

export function findWriteByName({ writes, resolution }: RaceOutcome, name: string): RaceWrite | undefined {
  return [...writes, ...(resolution === undefined ? [] : [resolution.write])].find(
    (write) => write.name === name,
  )
}

/** A version with what its rule goes by: "a2 (2.464 s)", or "a2 {c1:2}". */
export function formatVersion(name: string, mode: ConflictMode, outcome: RaceOutcome): string {
  const write = findWriteByName(outcome, name)
  if (write === undefined) return name
  if (mode === 'lww') return `${name} (${formatTimestamp(write.clock)})`
  return write.vc === undefined ? name : `${name} ${formatVector(write.vc)}`
}

export function formatVersions(names: string[], mode: ConflictMode, outcome: RaceOutcome): string {
  return names.length === 0 ? nothing : names.map((name) => formatVersion(name, mode, outcome)).join(' | ')
}

/** Of every replica by itself, or of all at once where they hold the same. */
export function formatReplicaStates(held: ValuesByReplica, text: (names: string[]) => string): string {
  const texts = Object.entries(held).map(([node, names]) => ({ node, text: text(names) }))
  const [first] = texts
  if (first !== undefined && texts.every((one) => one.text === first.text))
    return `${bothOrAll(texts.length)}: ${first.text}`
  return texts.map((one) => `${one.node}: ${one.text}`).join(', ')
}

export function bothOrAll(replicas: number): string {
  return replicas === 2 ? 'both' : 'all'
}

const nothing = 'nothing'
