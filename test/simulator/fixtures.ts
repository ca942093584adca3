import type { Node } from '../../lib/simulator/node/api.ts'
import type { Fault } from '../../lib/simulator/trace/plan.ts'
import { noteSender } from '../support/programs.ts'
import { request, simulateProgram } from '../support/run.ts'

export function crash(node: string, at: number, restartAt?: number): Fault {
  return { kind: 'crash', node, at, ...(restartAt === undefined ? {} : { restartAt }) }
}

export const pause = (node: string, from: number, to: number): Fault => ({ kind: 'pause', node, from, to })

/** Sends n1 a `go` request at each time, each from its own client. By default, n1 then sends n2 a note. */
export function sendNotesAt(times: number[], faults: Fault[], main: (node: Node) => void = noteSender) {
  const operations = times.map((at, index) => request(at, 'n1', 'go', `c${index + 1}`))
  return simulateProgram(main, { operations, faults })
}

export const throwing = (error: unknown) => (): never => {
  throw error
}
