import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { paintAnsi } from '../../../lib/render/format/paint.ts'
import { asciiSymbols } from '../../../lib/render/format/symbols.ts'
import {
  formatTrackSummary,
  renderTaskLine,
  renderTrack,
  type TrackEntry,
} from '../../../lib/render/print/track-text.ts'
import { track } from '../../tui/track.ts'
import { plainStyle } from '../style.ts'

const entries = (status: TrackEntry['status'], stars = 0): TrackEntry[] =>
  track.tasks.map((task) => ({ task, status, stars }))

const total = track.tasks.length
const [passed] = entries('passed', 1) as [TrackEntry]

describe('a task', () => {
  it('shows its number, title, level and status', () => {
    expect(renderTaskLine(passed, plainStyle(80))).toBe(
      '  ✓ 1.1 Implement Basic Broadcast to All Nodes               beginner · passed ★',
    )
  })

  it.each([
    ['started', 'failed', /✗ 1\.1 .* · failed/],
    ['passed', 'failed', /✗ 1\.1 .* · passed, then failed/],
    ['started', 'inconclusive', /\? 1\.1 .* · no verdict/],
  ] as const)('shows the latest attempt when %s and %s', (status, setback, expected) => {
    expect(renderTaskLine({ ...passed, status, setback }, plainStyle(80))).toMatch(expected)
  })

  it('shows its slug on a narrow terminal', () => {
    expect(renderTaskLine(passed, plainStyle(40))).toBe('  ✓ 1.1 basic-broadcast         passed ★')
  })

  it.each(['new', 'started', 'passed'] as const)('spells out the status "%s"', (status) => {
    const [entry] = entries(status) as [TrackEntry]
    expect(renderTaskLine(entry, { ...plainStyle(80), symbols: asciiSymbols })).toContain(status)
  })
})

const entriesWithWarmUp = (status: TrackEntry['status'], stars = 0): TrackEntry[] => [
  ...track.optional.map((task) => ({ task, status, stars })),
  ...entries(status, stars),
]

describe('the list', () => {
  it('has the warm-up above the track', () => {
    const lines = renderTrack(track, entriesWithWarmUp('new'), plainStyle(80))
    expect(lines.slice(0, 4)).toEqual([
      '0 Warm-up',
      '    0.1 Echo What You Are Sent                                    beginner · new',
      '',
      '1 Naive broadcast',
    ])
    expect(lines.at(-1)).toBe(`0 of ${total} tasks passed.`)
  })

  it('has every task under its subtrack', () => {
    const lines = renderTrack(track, entries('new'), plainStyle(80))
    expect(lines[0]).toBe('1 Naive broadcast')
    expect(lines.filter((line) => /\d\.\d/.test(line))).toHaveLength(total)
  })

  it.each([40, 80, 120])('fits in %i columns without truncating titles', (width) => {
    const lines = renderTrack(track, entries('passed', 1), { ...plainStyle(width), paint: paintAnsi })
    expect(Math.max(...lines.map((line) => stringWidth(line)))).toBeLessThanOrEqual(width)
    const plain = renderTrack(track, entries('new'), plainStyle(width)).join(' ').replace(/\s+/g, ' ')
    for (const { title } of track.tasks) expect(plain).toContain(title)
  })
})

describe('bundled titles', () => {
  it('use one column per character, as the layout assumes', () => {
    const shipped = loadTrack(findPackageRoot())
    for (const { title } of [...shipped.subtracks, ...allTasks(shipped)])
      expect(stringWidth(title)).toBe([...title].length)
  })
})

describe('the summary', () => {
  it.each([
    [entries('new'), `0 of ${total} tasks passed.`],
    [[passed, ...entries('started').slice(1)], `1 of ${total} tasks passed, 1 star.`],
    [entries('passed', 2), `${total} of ${total} tasks passed, ${2 * total} stars.`],
    [entriesWithWarmUp('passed', 2), `${total} of ${total} tasks passed, ${2 * total} stars.`],
  ])('counts passed tasks and stars, %#', (input, summary) => {
    expect(formatTrackSummary(input)).toBe(summary)
  })
})
