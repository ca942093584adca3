import { cite, formatAllOf, type Mistake } from '#checks'
import type { Json } from '#trace'
import { describeEcho, type Echo, findCompletedEchoes } from '../checks/echo-replies.ts'

export const stringifiedValue: Mistake = {
  slug: 'value-as-text',
  title: 'The value is converted to a string',
  cause:
    "The handler converts the value to a string, for example with JSON.stringify or a template literal. That isn't needed, because messages can carry all JSON types.",
  fix: "Copy the request's value into the reply without converting it.",
  *evidence(run) {
    const echoes = findCompletedEchoes(run)
    const changed = echoes.filter(({ isCorrect }) => !isCorrect)
    if (!changed.every(isStringified)) return
    if (echoes.some(({ value, isCorrect }) => isCorrect && typeof value !== 'string')) return
    for (const echo of changed)
      yield cite(
        [echo.operation],
        `${describeEcho(echo)}. The replies had strings for ${formatAllOf(changed.length, 'non-string value')}.`,
      )
  },
}

function isStringified({ value, returned }: Echo): boolean {
  if (typeof value === 'string' || typeof returned !== 'string') return false
  return (
    returned === coerceToString(value) || stripWhitespace(returned) === stripWhitespace(JSON.stringify(value))
  )
}

/** Mimics `String(value)`, which can throw on objects that lack a usable `toString`. */
function coerceToString(value: Json): string {
  if (Array.isArray(value)) return value.map((item) => (item === null ? '' : coerceToString(item))).join(',')
  return typeof value === 'object' && value !== null ? '[object Object]' : String(value)
}

function stripWhitespace(text: string): string {
  return text.replace(/\s/g, '')
}
