import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  buildTimeline,
  findAdjacentKeyframe,
  positionToTime,
  timeToPosition,
} from '../../../../lib/ui/text/timeline/timeline.ts'

const moments = fc.uniqueArray(fc.integer({ min: 0, max: 20_000 }), { minLength: 2, maxLength: 40 })
const share = fc.float({ min: 0, max: 1, noNaN: true })

describe('a timeline', () => {
  it('goes from the first moment to the last, in whatever order and however often they are given', () => {
    const timeline = buildTimeline([120, 100, 110, 100])
    expect(timeline.map(({ at }) => at)).toEqual([100, 110, 120])
    expect([positionToTime(timeline, 0), positionToTime(timeline, 1)]).toEqual([100, 120])
  })

  it('never runs backwards', () => {
    fc.assert(
      fc.property(moments, share, share, (given, one, two) => {
        const timeline = buildTimeline(given)
        const [early, late] = [Math.min(one, two), Math.max(one, two)]
        expect(positionToTime(timeline, early)).toBeLessThanOrEqual(positionToTime(timeline, late))
      }),
    )
  })

  it('finds a moment at its place, and the place of a moment', () => {
    fc.assert(
      fc.property(moments, share, (given, place) => {
        const timeline = buildTimeline(given)
        for (const stop of timeline)
          expect(positionToTime(timeline, timeToPosition(timeline, stop.at))).toBe(stop.at)
        expect(timeToPosition(timeline, positionToTime(timeline, place))).toBeCloseTo(place, 6)
      }),
    )
  })

  it('gives a burst room beside a long wait', () => {
    const place = buildTimeline([0, 1, 2, 3, 10_000])[3]?.place
    expect(place).toBeGreaterThan(0.3)
    expect(place).toBeLessThan(0.5)
  })

  it('of a single moment is that moment throughout', () => {
    expect(positionToTime(buildTimeline([70]), 0.5)).toBe(70)
  })

  it('is gone along from stop to stop, and no further than its ends', () => {
    const timeline = buildTimeline([0, 10, 20])
    const near = (at: number) => [
      findAdjacentKeyframe(timeline, at, -1),
      findAdjacentKeyframe(timeline, at, 1),
    ]
    expect([near(0), near(5), near(10), near(20)]).toEqual([
      [0, 10],
      [0, 10],
      [0, 20],
      [10, 20],
    ])
  })
})
