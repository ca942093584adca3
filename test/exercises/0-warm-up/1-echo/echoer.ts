import type { Run } from '../../../../lib/rules/checks/run.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'

export function echoRequest(echo: Json, client = 'c1', at = 100): PlannedOperation {
  return { at, client, node: 'n1', body: { type: 'echo', echo } }
}

export function simulate(main: ProgramMain, ...operations: PlannedOperation[]): Run {
  return simulateProgram(main, { operations, until: 60_000, contract: { echo: { echo: 'any' } } })
}

export function replyWith(transform: (echo: Json) => unknown): ProgramMain {
  return (node) => node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo: transform(echo) }))
}

/** Stores the latest value in a shared variable, and replies with it 5 ms later. */
export const repliesWithLatest: ProgramMain = (node) => {
  let latest: Json
  node.on('echo', ({ echo }, message) => {
    latest = echo
    node.after(5, () => node.reply(message, { type: 'echo_ok', echo: latest }))
  })
}

export const omitsInReplyTo: ProgramMain = (node) =>
  node.on('echo', ({ echo }, { src }) => node.send(src, { type: 'echo_ok', echo }))
