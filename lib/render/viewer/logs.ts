import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import { foldEventsOfKind } from '../../simulator/trace/incremental.ts'
import { sanitize } from '../format/text.ts'

export const listLogs = memoizeFold(() => foldEventsOfKind('log'))

/** "program.ts:12", or an empty string for a language without source lines. */
export function formatLogLocation({ location }: EventOf<'log'>): string {
  return location === undefined ? '' : sanitize(`${location.file}:${location.line}`).replaceAll('\n', ' ')
}
