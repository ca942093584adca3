import path from 'node:path'
import type { DataRace, RacingAccess } from '../simulator/trace/event.ts'

/** A race as the fields of a report on `file`. `frame` is absent if the source wasn't available. */
export function explainDataRace(dataRace: DataRace, file: string) {
  const { node, accesses } = dataRace
  const fatalError = `Go reported a data race on ${node}: ${describeConflict(accesses)}. ${getAdvice(accesses)}`
  const quoted = accesses.filter(({ code }) => code !== undefined)
  const width = Math.max(...quoted.map((access) => formatAccessLocation(access).length))
  const lines = quoted.map(
    (access) => `  ${access.kind.padEnd(5)}  ${formatAccessLocation(access).padEnd(width)} | ${access.code}`,
  )
  const line = accesses.find((access) => access.file === file)?.line
  return {
    verdict: 'threw' as const,
    fatalError,
    dataRace,
    ...(lines.length > 0 && { frame: [...new Set(lines)].join('\n') }),
    ...(line !== undefined && { line }),
  }
}

const formatAccessLocation = ({ file, line }: RacingAccess) => `${path.basename(file)}:${line}`

function describeConflict(accesses: RacingAccess[]): string {
  const [first, second] = accesses.map(describeAccess)
  if (second === undefined) return `${first} ran while another goroutine used the same memory`
  if (first === second) return `two goroutines ran ${first} on the same memory, without synchronization`
  return `${first} and ${second} used the same memory from two goroutines, without synchronization`
}

function describeAccess(access: RacingAccess): string {
  const { kind, callee, libraryFunction } = access
  const detail = libraryFunction ? ` (the library's ${libraryFunction})` : callee ? ` (inside ${callee})` : ''
  return `the ${kind} at ${formatAccessLocation(access)}${detail}`
}

function getAdvice(accesses: RacingAccess[]): string {
  // The most common race among public nodes: a goroutine that `main` starts reads the node's ID or peers.
  if (
    accesses.some(
      ({ kind, callee, libraryFunction = callee }) => kind === 'write' && libraryFunction === 'Node.Init',
    )
  )
    return (
      'Maelstrom\'s library sets the node\'s ID and peers when "init" arrives. ' +
      'Start your goroutine from an "init" handler, not from main.'
    )
  if (accesses.some(({ libraryFunction }) => libraryFunction))
    return "Your mutex can't guard the library's line, so don't use that value while the library may."
  return accesses.length === 1
    ? 'Hold one mutex for every use of that value.'
    : 'Hold the same mutex for both (a write needs Lock, not RLock), or give each goroutine its own copy.'
}
