import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  buildTimeline,
  findAdjacentKeyframe,
  positionToTime,
  timeToPosition,
} from '../../../lib/render/viewer/timeline.ts'
import { renderTimeAxis } from '../../../lib/tui/kit/panes/time-axis.ts'
import { plainStyle } from '../style.ts'

it('keeps colliding marks in time order, with the playhead on its own mark', () => {
  const mark = (from: number, glyph: string) => ({ from, to: from, glyph, tone: 'bad' as const, label: '' })
  expect(renderTimeAxis(0.01, [mark(0, 'a'), mark(0.01, 'b')], plainStyle(20))).toMatch(/^a\[b\]/)
  expect(renderTimeAxis(1, [mark(0, '×'), mark(0, '◆'), mark(1, 'z')], plainStyle(20))).toMatch(/^◆×/)
})

const anyTimes = fc.uniqueArray(fc.integer({ min: 0, max: 20_000 }), { minLength: 2, maxLength: 40 })
const anyPosition = fc.float({ min: 0, max: 1, noNaN: true })

describe('a timeline', () => {
  it('sorts and deduplicates keyframes', () => {
    const timeline = buildTimeline([120, 100, 110, 100])
    expect(timeline.map(({ at }) => at)).toEqual([100, 110, 120])
    expect([positionToTime(timeline, 0), positionToTime(timeline, 1)]).toEqual([100, 120])
  })

  it('is monotonic', async () => {
    await fc.assert(
      fc.property(anyTimes, anyPosition, anyPosition, (times, a, b) => {
        const timeline = buildTimeline(times)
        const [early, late] = [Math.min(a, b), Math.max(a, b)]
        expect(positionToTime(timeline, early)).toBeLessThanOrEqual(positionToTime(timeline, late))
      }),
    )
  })

  it('round-trips between time and position', async () => {
    await fc.assert(
      fc.property(anyTimes, anyPosition, (times, position) => {
        const timeline = buildTimeline(times)
        for (const keyframe of timeline)
          expect(positionToTime(timeline, timeToPosition(timeline, keyframe.at))).toBe(keyframe.at)
        expect(timeToPosition(timeline, positionToTime(timeline, position))).toBeCloseTo(position, 6)
      }),
    )
  })

  it('stretches a burst that precedes a long wait', () => {
    const position = buildTimeline([0, 1, 2, 3, 10_000])[3]?.position
    expect(position).toBeGreaterThan(0.3)
    expect(position).toBeLessThan(0.5)
  })

  it('handles a single keyframe', () => {
    expect(positionToTime(buildTimeline([70]), 0.5)).toBe(70)
  })

  it('steps between keyframes and stops at the ends', () => {
    const timeline = buildTimeline([0, 10, 20])
    const times = [0, 5, 10, 20]
    expect(times.map((at) => findAdjacentKeyframe(timeline, at, -1))).toEqual([0, 0, 0, 10])
    expect(times.map((at) => findAdjacentKeyframe(timeline, at, 1))).toEqual([10, 10, 20, 20])
  })
})
