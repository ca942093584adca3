import { formatBytes, formatNumber, pluralize } from '../../common/format.ts'
import { ContentError } from './content-error.ts'

const minute = 60
const year = 365 * 24 * 60 * minute

/** Exact, because a threshold and the amount just below it must read differently. */
function formatSeconds(seconds: number): string {
  if (seconds % year === 0) return `${seconds / year} years`
  return seconds % minute === 0 ? `${formatNumber(seconds / minute)} min` : `${formatNumber(seconds)} s`
}

const formatLength = (bytes: number) =>
  bytes % 1000 === 0 ? formatBytes(bytes) : `${formatNumber(bytes)} bytes`

const count = (noun: string) => (amount: number) => `${formatNumber(amount)} ${noun}`

/**
 * What a task can limit. `max` is the limit unless a task sets its own, and lies well beyond the constants that programs
 * tend to have. Durations are in seconds. `describe` gives a noun phrase.
 */
export const quantities = {
  nodes: { max: 25, describe: count('nodes') },
  values: { max: 1200, describe: count('distinct values') },
  keys: { max: 1200, describe: count('keys') },
  'value-size': { max: 100_000, describe: (bytes) => `a value of ${formatLength(bytes)}` },
  repeats: { max: 600, describe: count('updates of the same value or key') },
  clients: { max: 120, describe: count('clients that write to one key') },
  'timestamp-range': {
    max: 60 * year,
    describe: (seconds) => `a timestamp ${formatSeconds(seconds)} from the clock`,
  },
  'idle-time': { max: 65 * minute, describe: (seconds) => `${formatSeconds(seconds)} without requests` },
  partition: { max: 16 * minute, describe: (seconds) => `a partition of ${formatSeconds(seconds)}` },
  'partition-count': { max: 10, describe: (amount) => `${pluralize(amount, 'partition')} in a row` },
  restarts: { max: 20, describe: count('restarts of one node') },
  stalls: { max: 30, describe: count('stalls of one node') },
  downtime: { max: 16 * minute, describe: (seconds) => `a node that is down for ${formatSeconds(seconds)}` },
  uptime: { max: 20 * minute, describe: (seconds) => `${formatSeconds(seconds)} of uptime` },
  seats: { max: 600, describe: count('seats') },
} satisfies Record<string, { max: number; describe(amount: number): string }>

export type Quantity = keyof typeof quantities

/** How much of a quantity a task allows, or a run has. */
export type Amount = { quantity: Quantity; amount: number }

export const describeAmount = ({ quantity, amount }: Amount) => quantities[quantity].describe(amount)

/** Parses the `limits` of a task.json, as in ["nodes=100", "values"]. Throws a ContentError that names `file`. */
export function parseLimits(entries: string[], file: string): Amount[] {
  return entries.map((entry) => {
    const [, name = '', amount] = /^([a-z-]+)(?:=([1-9]\d*))?$/.exec(entry) ?? []
    if (!Object.hasOwn(quantities, name))
      throw new ContentError(
        file,
        `expected a limit such as "values" or "nodes=100", got "${entry}". Use: ${Object.keys(quantities).join(', ')}.`,
      )
    const quantity = name as Quantity
    return { quantity, amount: amount === undefined ? quantities[quantity].max : Number(amount) }
  })
}

/** The Limits section of a task's details, as Markdown. */
export function writeLimitsSection(limits: Amount[]): string {
  if (limits.length === 0) return ''
  const items = limits.map((limit) => `- ${describeAmount(limit)}\n`).join('')
  return `## Limits\n\nGrading reaches each of these, and never exceeds them:\n\n${items}`
}
