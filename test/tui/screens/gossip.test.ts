import { expect, it } from 'vitest'
import { manualClock } from '../fakes.ts'
import { renderApp } from '../render.tsx'
import { flushPromises, inspect, startSession } from '../start-session.ts'

it("plays the calculator's answer a round at a time", async () => {
  const clock = manualClock()
  const { press } = await renderApp({ clock })
  expect(await press('f', 'space')).toMatch(/25 nodes, fanout 3.*▸0 +1\/25/s)
  clock.advance(1000)
  expect(await press('space')).toMatch(/▸1 +4\/25/)
  clock.advance(60_000)
  expect(await press('space')).not.toContain('This run took')
  clock.advance(60_000)
  expect(await press()).toMatch(/25\/25.*This run took/s)
  expect(clock.timerCount).toBe(0)
  expect(await press('home', 'right')).toMatch(/▸1 +4\/25/)
  expect(await press(':seed')).toContain('seed 2')
  expect(await press('esc')).toContain('Fanout calculator')
})

it('gives a screen reader the whole run at once', async () => {
  const { press } = await renderApp({}, undefined, true)
  expect(await press('f', 'space')).toMatch(/reached\s+25\/25.*This\s+run\s+took/s)
})

it.each([
  [[...'1001', 'enter'], 'at most 1,000 nodes'],
  [['down', 'down', 'down', 'down', 'right'], 'send every round'],
])("says why the calculator's answer can't be watched after %j", async (keys, reason) => {
  const { session, press } = startSession()
  press('f', ...keys)
  await flushPromises()
  press('space')
  expect(inspect(session)).toMatchObject({ screen: 'fanout', notice: expect.stringContaining(reason) })
})
