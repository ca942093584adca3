import type { ExplainedEvent } from '../../../lib/report/explanation.ts'

export function listEventLines(event: ExplainedEvent | undefined) {
  return event?.calls?.flatMap(({ functions }) => functions.flatMap(({ lines }) => lines)) ?? []
}

export function findKeyLine(event: ExplainedEvent | undefined) {
  return listEventLines(event).find(({ line }) => line === event?.calls?.[0]?.keyLine.line)
}
