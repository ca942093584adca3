import type { ListedChallenge } from '../../playground/challenges/list.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { justifySimple } from '../format/simple-line.ts'
import type { TrackEntry } from './track-text.ts'

export type ChallengeEntry = ListedChallenge & { status: 'unbroken' | 'broken' }

export function addStatuses(challenges: ListedChallenge[], entries: TrackEntry[]): ChallengeEntry[] {
  return challenges.map((listed) => {
    const progress = entries.find(({ task }) => task.number === listed.task.number)
    return { ...listed, status: progress?.challenges?.includes(listed.spec.slug) ? 'broken' : 'unbroken' }
  })
}

const headings: Record<ListedChallenge['group'], string> = {
  outage: 'Real outages',
  mistake: 'The top five mistakes',
  own: 'Your own programs, or ours until your task file passes',
}

/** A row for each challenge, below its group's heading. Commands need the slugs. */
export function listChallengeRows(
  entries: ChallengeEntry[],
  { paint, symbols, width, hideCommandHints }: RenderOptions,
): { text: string; entry?: ChallengeEntry }[] {
  const badges = {
    unbroken: [' ', 'quiet'],
    broken: [symbols.challenge, 'accent'],
  } as const
  return entries.flatMap((entry, index) => {
    const { task, spec, group, status } = entry
    const [glyph, tone] = badges[status]
    const name = `${paint(tone, glyph)} ${task.number} ${hideCommandHints ? '' : `${spec.slug}: `}${spec.title}`
    const row = { entry, text: justifySimple(name, paint(tone, status), width, symbols.ellipsis) }
    return entries[index - 1]?.group === group ? [row] : [{ text: paint('title', headings[group]) }, row]
  })
}

export function summarizeChallenges(entries: ChallengeEntry[]): string {
  const broken = entries.filter(({ status }) => status === 'broken')
  return `${broken.length} of ${entries.length} broken`
}
