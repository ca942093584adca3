import type { Language } from '../../common/language.ts'
import type { Amount } from './limits.ts'

/** Tags the hint for a failure that reruns traced to one key or value, in place of a check's ID. */
export const unusualDataTag = 'unusual-data'
export const unusualDataTopic = 'Unusual keys and values'

const introduction =
  'If a run fails only with one unusual key or value, look at the code that stores, compares and encodes it, ' +
  'rather than at your protocol. These are common causes:'

const causes: Record<Language, string> = {
  ts: `- **A plain object as a map:** its keys become strings, and it inherits \`constructor\` and \`__proto__\`. Use a \`Map\` or a \`Set\`.
- **A truthiness test:** \`0\` and \`""\` are valid, but falsy.
- **A homemade ID or encoding:** joining, truncating or rounding loses information. Use \`JSON.stringify\`.`,
  go: `- **A zero value:** \`omitempty\` drops \`0\`, \`""\` and \`false\`, and a lookup without \`, ok\` takes them for a missing entry.
- **A number in an \`any\`:** JSON decodes it as a \`float64\`. Use a typed field, or a \`json.RawMessage\`.
- **A homemade ID or encoding:** joining, truncating or rounding loses information. Use \`json.Marshal\`.`,
}

/** The hint's Markdown. A task stores its clients' values if it limits their size. */
export function writeDataHint(limits: Amount[], language: Language): string | undefined {
  return limits.some(({ quantity }) => quantity === 'value-size')
    ? `${introduction}\n\n${causes[language]}`
    : undefined
}
