import { formatAllOf, type Mistake } from '#checks'
import type { Json } from '#trace'
import type { Echoed } from '../checks/echo-answers.ts'
import { answeredIn, toldOf } from '../checks/echo-values.ts'

export const valueAsText: Mistake = {
  slug: 'value-as-text',
  title: 'The value comes back as text',
  cause:
    'The value is turned into a string, by JSON.stringify, String or a template. A message may carry any JSON value as it is.',
  fix: 'Put the value itself into the answer.',
  /** Whatever was no string came back as its text, and all strings as they were. */
  evidence(run) {
    const answered = answeredIn(run)
    const changed = answered.filter(({ isSame }) => !isSame)
    const [first] = changed
    if (first === undefined || !changed.every(isTextOfValue)) return undefined
    if (answered.some(({ value, isSame }) => isSame && typeof value !== 'string')) return undefined
    return `${toldOf(first)}: its text, and so it was with ${formatAllOf(changed.length, 'value')} that ${changed.length === 1 ? 'was no string' : 'were no strings'}.`
  },
}

function isTextOfValue({ value, answer }: Echoed): boolean {
  const back = answer?.back
  if (typeof value === 'string' || typeof back !== 'string') return false
  return back === printed(value) || squeezed(back) === squeezed(JSON.stringify(value))
}

/** As String does it, which cannot be asked: there are objects that it throws for. */
function printed(value: Json): string {
  if (Array.isArray(value)) return value.map((item) => (item === null ? '' : printed(item))).join(',')
  return typeof value === 'object' && value !== null ? '[object Object]' : String(value)
}

/** JSON may be spread over lines. */
function squeezed(text: string): string {
  return text.replace(/\s/g, '')
}
