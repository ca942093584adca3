import type { z } from 'zod'
import { abbreviateValue } from '../common/abbreviate.ts'
import { formatJson } from '../common/format.ts'
import type { Json } from '../simulator/protocol/message.ts'
import type { unusualDataSchema } from './explanation.ts'

/** What reruns showed about one key or value. Every view states it first. */
export type UnusualData = z.infer<typeof unusualDataSchema>

/** The width to which a value is abbreviated. It leaves room for two values and the fix on a small screen. */
const maxValueWidth = 32

export function describeUnusualData(data: UnusualData): string {
  const { role, value, passesWith, lookalike, othersMadePlain } = data
  const quote = (datum: Json) => abbreviateValue(formatJson(datum), maxValueWidth)
  const culprit = quote(value) + (lookalike === undefined ? '' : ` beside ${quote(lookalike)}`)
  return othersMadePlain === 0
    ? `This run passes with the ${role} ${quote(passesWith)}. It fails with ${culprit}.`
    : 'This run has several unusual keys or values. ' +
        `With the others made plain, it fails with the ${role} ${culprit}, ` +
        `and passes with ${quote(passesWith)} instead.`
}
