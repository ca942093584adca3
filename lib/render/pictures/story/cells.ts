import type { Story, StoryCell, StoryEntry } from '../../../analysis/story/story.ts'
import { compareNaturally } from '../../../common/collections.ts'
import { pluralize } from '../../../common/format.ts'
import { sanitize } from '../../../common/sanitize.ts'
import { isVersionVector } from '../../../simulator/protocol/version-vector.ts'
import type { Symbols } from '../../format/symbols.ts'
import { maxSmallStoryNodes } from './captions.ts'
import { formatStoryValue } from './values.ts'

/** The lines of a cell. Only a store's siblings take more than one. */
export function formatCell(cell: StoryCell, story: Story, symbols: Symbols): string[] {
  const { isDown, entries, dropped, isOrigin, copies, isWrong } = cell
  const { down, origin, present } = symbols.network
  if (hasSymbols(story)) {
    if (isDown) return [down]
    if (entries.length === 0) return [isWrong ? symbols.failed : symbols.empty]
    if (isOrigin) return [story.cellKind === 'copies' && copies > 0 ? origin + copies : origin]
    return [story.cellKind === 'copies' ? String(copies) : present]
  }
  if (isDown) return ['down']
  const texts =
    story.cellKind === 'size'
      ? [pluralize(entries.length, 'value')]
      : entries.map(formatEntry).sort(compareNaturally)
  if (story.model === 'removable-set') texts.push(...dropped.map((entry) => `(${formatEntry(entry)})`))
  const [first, ...rest] = story.model === 'register-store' ? texts : [texts.join(' ')]
  return [isWrong ? `${symbols.failed} ${first ?? ''}`.trim() : first || symbols.empty, ...rest]
}

export const hasSymbols = ({ cellKind }: Story) => cellKind === 'symbol' || cellKind === 'copies'

function formatEntry({ value, version }: StoryEntry): string {
  const text = formatStoryValue(value)
  // Rounding hides the noise of floating-point addition, but not a step of a microsecond.
  if (typeof version === 'number') return `${text} @${Number(version.toFixed(9))}`
  if (!isVersionVector(version)) return text
  const counts = Object.entries(version).map(([client, count]) => `${sanitize(client)}:${count}`)
  return `${text} {${counts.sort().join(',')}}`
}

/** Explains each notation that the story's cells use. */
export function listLegend(story: Story, { network }: Symbols): string[] {
  const cells = story.rows.flatMap((row) => row.cells)
  const versions =
    story.cellKind === 'entries' ? cells.flatMap(({ entries }) => entries.map(({ version }) => version)) : []
  const hasDrops = story.rows.some(({ events }) => events.some(({ kind }) => kind === 'drop'))
  const hasRemovals = story.model === 'removable-set' && cells.some(({ dropped }) => dropped.length > 0)
  return [
    hasSymbols(story) && `${network.origin} written here`,
    story.cellKind === 'symbol' && `${network.present} has it`,
    story.cellKind === 'copies' && 'a number counts the copies received',
    hasSymbols(story) && cells.some(({ isDown }) => isDown) && `${network.down} down`,
    story.nodes.length > maxSmallStoryNodes && hasDrops && 'losses count only if the receiver lacked it',
    story.stepMs !== undefined && `times are rounded up to ${story.stepMs} ms`,
    hasRemovals && '( ) had it, and no longer returns it',
    versions.some((version) => typeof version === 'number') && "@ the write's timestamp, in seconds",
    versions.some(isVersionVector) && "{ } the write's version vector",
    story.rows.some(({ cutBefore }) => cutBefore.length > 0) && `${network.partition} partition`,
  ].filter((entry) => entry !== false)
}
