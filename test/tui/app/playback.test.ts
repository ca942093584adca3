import { assert, describe, expect, it, onTestFinished } from 'vitest'
import { buildExampleHistory } from '../../../lib/analysis/history/example-history.ts'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { getKeymap } from '../../../lib/tui/app/screens.ts'
import { findBinding } from '../../../lib/tui/kit/keys/keymap.ts'
import type { TuiServices } from '../../../lib/tui/kit/store/services.ts'
import type { AppState } from '../../../lib/tui/kit/store/state.ts'
import { gossipSlot } from '../../../lib/tui/screens/gossip/state.ts'
import { lwwSlot } from '../../../lib/tui/screens/lww/state.ts'
import { playSlot } from '../../../lib/tui/screens/playground/reduce.ts'
import { getRun } from '../../../lib/tui/screens/run/slot.ts'
import { tableSlot } from '../../../lib/tui/screens/table/state.ts'
import { comparison, manualClock, ringTrace } from '../fakes.ts'
import { playground } from '../flood-playground.ts'
import { flushPromises, startSession } from '../start-session.ts'

const network = buildNetworkView(ringTrace())
const runTable: TuiServices['runTable'] = async () => ({
  program: { kind: 'own', file: '/a.ts' },
  run: {
    kind: 'finished',
    programHash: '',
    network,
    setup: 'One value.',
    table: buildExampleHistory(network, {}, undefined),
    comparison,
  },
})

type PlayingScreen = { name: string; route: string[]; findClock(state: AppState): { at: number } | undefined }

const finishedRuns: PlayingScreen[] = [
  { name: 'table', route: ['w'], findClock: (state) => tableSlot.find(state)?.playback },
  { name: 'gossip', route: ['f', 'space'], findClock: (state) => gossipSlot.find(state)?.playback },
  { name: 'lost write', route: ['l'], findClock: (state) => lwwSlot.find(state)?.playback },
  { name: 'run', route: ['enter', 'g'], findClock: (state) => getRun(state)?.viewer },
]
const liveRun: PlayingScreen = {
  name: 'playground',
  route: ['p', ':advance', 'enter', 'enter', ':advance'],
  findClock: playSlot.find,
}

/** Opens the screen, and goes to the start of its run. */
async function open({ route, findClock }: PlayingScreen, isScreenReader = false) {
  const clock = manualClock()
  const ui = startSession({ clock, runTable, playground }, { isScreenReader })
  onTestFinished(ui.session.close)
  /** Resolves to the clock, and to what the footer says that space does. */
  async function press(...keys: string[]) {
    for (const key of keys) {
      ui.press(key)
      await flushPromises()
    }
    const shown = findClock(ui.session.state)
    assert(shown)
    return { at: shown.at, space: findBinding(getKeymap(ui.session.state), 'space')?.label }
  }
  async function wait(ms: number) {
    clock.advance(ms)
    await flushPromises()
    return press()
  }
  return { clock, press, wait, start: await press(...route, 'home') }
}

describe.each([...finishedRuns, liveRun])('the $name screen', (screen) => {
  it('plays and pauses with space, and resumes where it paused', async () => {
    const { press, wait, start, clock } = await open(screen)
    expect(await press('space')).toEqual({ at: start.at, space: 'pause' })
    const { at } = await wait(100)
    expect(at).toBeGreaterThan(start.at)
    expect(await press('space')).toEqual({ at, space: 'play' })
    expect(clock.timerCount).toBe(0)
    await wait(60_000)
    await press('space')
    expect((await wait(100)).at - at).toBeCloseTo(at - start.at)
  })

  it('steps forward and back with the arrows', async () => {
    const { press } = await open(screen)
    const first = await press('right')
    expect((await press('right')).at).toBeGreaterThan(first.at)
    expect(await press('left')).toEqual(first)
  })

  it('goes to either end, with a key or from the action list', async () => {
    const { press, start } = await open(screen)
    const end = await press('end')
    expect(end.at).toBeGreaterThan(start.at)
    expect([await press(':start'), await press(':end'), await press('home')]).toEqual([start, end, start])
  })

  it.each(['left', 'right', 'home', 'end'])('pauses on %s', async (key) => {
    const { press, clock } = await open(screen)
    expect((await press('space', key)).space).toBe('play')
    expect(clock.timerCount).toBe(0)
  })

  it('waits while another screen covers it', async () => {
    const { press, wait } = await open(screen)
    const playing = await press('space')
    await press('?')
    await wait(60_000)
    expect(await press('esc')).toEqual(playing)
  })

  it('never moves by itself for a screen reader', async () => {
    const { press, wait } = await open(screen, true)
    expect(await press('space')).toEqual(await wait(60_000))
  })
})

it.each(finishedRuns)('stops at the end on the $name screen, and then starts over', async (screen) => {
  const { press, wait, start } = await open(screen)
  const end = await press('end')
  expect(await press('right')).toEqual(end)
  expect(await press('space')).toEqual({ at: start.at, space: 'pause' })
  expect(await wait(100_000)).toEqual(end)
})

it('plays on past the present in the playground', async () => {
  const { press, wait } = await open(liveRun)
  const { at } = await press('end', 'space')
  expect(await wait(100)).toEqual({ at: at + 100, space: 'pause' })
})
