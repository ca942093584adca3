import { describe, expect, it, vi } from 'vitest'
import type { RaceConfig } from '../../../../lib/demos/lww/config.ts'
import { sceneDurationMs } from '../../../../lib/tui/screens/lww/state.ts'
import { runRaceInProcess } from '../../../support/race.ts'
import { manualClock } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { inspect, toKeys } from '../../start-session.ts'

const stepsToLoss = Array<string>(7).fill('right')
const createRaceSpy = () => vi.fn(async (config: RaceConfig) => runRaceInProcess(config))

describe('lost write screen', () => {
  it('draws both clocks and the partition, and marks the write once it is lost', async () => {
    const { press } = await renderApp()
    expect(await press('l')).toMatch(/n1 clock 0\.500.*◆milk.*╌ partition ╌.*◆bread.*n2 clock 1\.000/s)
    const text = await press(...stepsToLoss)
    expect(text).toMatch(/✗ eggs─+✗ milk/)
    expect(text).toMatch(/n1 has eggs milk \{c1:2\}.*and jam bread \{c2:2\}.*✗ eggs and milk lost/s)
  })

  it('has one step counter, and clips no label as the timeline scrolls', async () => {
    const { press } = await renderApp()
    await press('l')
    for (let step = 1; step < 13; step++)
      expect(await press('right')).not.toMatch(/…|\d events|network +[a-z]*tion/)
    expect(await press()).toMatch(/✗ eggs.*✗ milk.*◆jam.*◆bread/s)
    expect(await press('left')).toContain('◆union')
  })

  it('leads through every step with Enter, and then closes', async () => {
    const { session, press } = await renderApp()
    await press('l')
    const times = new Set<number | undefined>()
    for (let presses = 0; presses < 30 && inspect(session).screen === 'lww'; presses++) {
      times.add(inspect(session).lww?.playback.at)
      await press('enter')
    }
    expect(times.size).toBe(13)
    expect(inspect(session).screen).toBe('track')
  })

  it('scrolls to the second store in a small window', async () => {
    const { press } = await renderApp({}, { columns: 40, rows: 12 })
    expect(await press('l', ...stepsToLoss)).toMatch(/milk lost.*↓ \d+ more/s)
    expect(await press('page-down', 'page-down')).toContain('Version vectors')
  })

  it('loses the other write with less skew', async () => {
    const { press } = await renderApp()
    expect(await press('l', 'end')).toMatch(/lost 2 of 4 acknowledged items: eggs and milk/)
    expect(await press(':skew 250')).toMatch(/items: jam and bread/)
  })

  it('accepts keys while loading, and skips outdated configs', async () => {
    const race = createRaceSpy()
    const { session, press } = await renderApp({ race })
    for (const key of ['l', ':skew 100', ':skew 300', ':seed', 'end'].flatMap(toKeys)) session.press(key)
    expect(await press('right')).toContain('Outcome')
    expect(race.mock.calls.flat()).toMatchObject([
      { skewMs: 500, seed: 1 },
      { skewMs: 300, seed: 2 },
    ])
  })

  it('shows an error, and retries when reopened', async () => {
    const race = createRaceSpy().mockRejectedValueOnce(new Error('EAGAIN'))
    const { press } = await renderApp({ race })
    expect(await press('l')).toContain('EAGAIN')
    expect(await press('esc', 'l')).toContain('Step 1/13')
  })

  it('stops playback on leaving and at the end, and then restarts', async () => {
    const clock = manualClock()
    const { press } = await renderApp({ clock })
    await press('l', 'space')
    clock.advance(sceneDurationMs + 100)
    await press('esc')
    expect(clock.timerCount).toBe(0)
    expect(await press('l', 'space')).toContain('Step 2/13')
    clock.advance(20 * sceneDurationMs)
    expect(clock.timerCount).toBe(0)
    expect(await press('space')).toContain('Step 1/13')
  })
})
