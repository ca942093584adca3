import { describe, expect, it } from 'vitest'
import { openFanout, reduceFanout } from '../../../../lib/ui/terminal/fanout/state.ts'
import { fakeServices } from '../fakes.ts'
import { renderApp } from '../render.tsx'

describe('fanout screen', () => {
  it.each([
    [40, 12],
    [80, 24],
    [120, 40],
  ])('shows the answer before the inputs at %i×%i', async (columns, rows) => {
    const { press } = await renderApp(fakeServices(), { columns, rows })
    const text = await press('f')
    expect(text).toMatch(/(K = 3|0\.99: 3).*Inputs.*(99\.4%|0\.994726)/s)
    expect(/73\.3% +99\.4%/.test(text)).toBe(columns >= 80)
  })

  it('recomputes the answer when an input changes', async () => {
    const { press } = await renderApp(fakeServices())
    expect(await press('f', 'down', 'left')).toMatch(/K = 4 is.*Misses the 99% target/s)
  })

  it('resamples the simulated run', async () => {
    const { press } = await renderApp(fakeServices())
    expect(await press('f', ':another')).toContain('Run 2: 1, 4,')
  })

  it('opens and closes the formulas', async () => {
    const { press } = await renderApp(fakeServices())
    expect(await press('f', ':formulas')).toContain('mean field')
    expect(await press('esc')).toContain('Inputs')
  })

  it('reveals the larger clusters only after a guess', async () => {
    const { press } = await renderApp(fakeServices())
    const question = await press('f', ':quiz')
    expect(question).toMatch(/K = 7 .*K = 12 .*K = 44 .*K = 280/)
    expect(question).not.toContain('100 nodes')
    expect(await press('4')).toMatch(/Not 280.*100 nodes/s)
    expect(await press('enter')).toContain('fanout K - ln N')
  })

  it.each([
    ['nodes', -1, { settings: { nodes: 2, fanout: 1 } }],
    ['nodes', 1, { results: { answer: { method: 'hybrid' } } }],
    ['rounds', -1, { settings: { rounds: 1 } }],
    ['fanout', 1, { settings: { fanout: 20 } }],
    ['model', 1, { settings: { model: 'once' } }],
  ] as const)('stops %s at its limit in direction %i', (field, by, expected) => {
    const actions = Array(20).fill({ kind: 'fanout-adjust', by })
    expect(actions.reduce(reduceFanout, { ...openFanout(), field })).toMatchObject(expected)
  })
})
