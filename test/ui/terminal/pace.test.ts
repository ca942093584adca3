import { describe, expect, it } from 'vitest'
import { createPace } from '../../../lib/ui/terminal/pace.ts'
import { manualClock } from './fakes.ts'

describe('the pace of drawing', () => {
  it('draws the first change at once, and all that follow within a frame together', () => {
    const clock = manualClock()
    let frames = 0
    const pace = createPace(clock, 66, () => frames++)
    for (let key = 0; key < 20; key++) pace.change()
    expect(frames).toBe(1)
    clock.pass(66)
    expect(frames).toBe(2)
  })

  it('answers a key at once during an animation, and a held key once a frame', () => {
    const clock = manualClock()
    let frames = 0
    const pace = createPace(clock, 66, () => frames++)
    pace.change()
    pace.answer(pace.change)
    expect(frames).toBe(2)
    for (let key = 0; key < 20; key++) {
      pace.answer(pace.change)
      clock.pass(33)
    }
    expect(frames).toBe(12)
  })

  it('rests when nothing changes, and then draws at once again', () => {
    const clock = manualClock()
    let frames = 0
    const pace = createPace(clock, 66, () => frames++)
    pace.change()
    clock.pass(200)
    expect({ frames, running: clock.running }).toEqual({ frames: 1, running: 0 })
    pace.change()
    expect(frames).toBe(2)
  })
})
