import type { z } from 'zod'
import { abbreviateValue } from '../common/abbreviate.ts'
import { formatJson } from '../common/format.ts'
import type { Json } from '../simulator/protocol/message.ts'
import type { unusualDataSchema } from './explanation.ts'

/** What reruns showed about one key or value. Every view states it first. */
export type UnusualData = z.infer<typeof unusualDataSchema>

/** Leaves room for two values and the fix on a small screen. */
const maxValueWidth = 32

export function describeUnusualData(data: UnusualData): string {
  const { role, value, passesWith, lookalike, othersMadePlain } = data
  const quote = (datum: Json) => abbreviateValue(formatJson(datum), maxValueWidth)
  const subject = othersMadePlain === 0 ? 'This run' : 'With its other unusual data made plain, this run'
  const beside = lookalike === undefined ? '' : ` beside ${quote(lookalike)}`
  return `${subject} passes with the ${role} ${quote(passesWith)}. It fails with ${quote(value)}${beside}.`
}
