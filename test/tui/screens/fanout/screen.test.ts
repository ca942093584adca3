import { describe, expect, it } from 'vitest'
import { calculateFanout } from '../../../../lib/demos/fanout/calculate.ts'
import { parseInput } from '../../../../lib/tui/screens/fanout/inputs.ts'
import { openFanout, reduceFanout } from '../../../../lib/tui/screens/fanout/state.ts'
import { renderApp } from '../../render.tsx'
import { inspect, startSession } from '../../start-session.ts'

describe('fanout screen', () => {
  it.each([
    [40, 12],
    [80, 24],
    [120, 40],
  ])('shows the answer before the inputs at %i×%i', async (columns, rows) => {
    const { press } = await renderApp({}, { columns, rows })
    const text = await press('f')
    expect(text).toMatch(/(K = 3|0\.99: 3).*Inputs.*Target/s)
    expect(/0\.27 +0\.0053/.test(text)).toBe(columns >= 80)
  })

  it('reads the chart to a screen reader', async () => {
    const { press } = await renderApp({}, undefined, true)
    expect(await press('f')).toMatch(/K = 2: 0\.27, not enough\s+K = 3: 0\.0053, enough/)
  })

  it('evaluates the whole of a long formula', async () => {
    const { press } = await renderApp()
    await press('f', ...`10${'+1'.repeat(21)}`, 'enter')
    await expect.poll(() => press(), { timeout: 20_000 }).toMatch(/Nodes \(N\) +31/)
  })

  it('follows the answer in the side pane, the chart and the formulas', async () => {
    const { press } = await renderApp()
    const frame = await press('f', 'down', 'down', 'left')
    for (const text of ['K = 4 is', 'With K = 4', '[4]']) expect(frame).toContain(text)
    expect(await press('tab')).toContain('estimate for K = 4')
  })

  it('solves for a typed target, with enough decimals to tell the fanouts apart', async () => {
    const { press } = await renderApp()
    expect(await press('f', 'down', ...'99.999%', 'enter')).toMatch(
      /K = 5 is.*0\.99999\..*target 1e-5.*6\.8e-5 +6\.5e-7/s,
    )
  })

  it.each([
    { first: [], last: '20', settings: { nodes: 100, rounds: 20 } },
    // 100 isn't a probability, so the target stays.
    { first: ['down'], last: '20%', settings: { target: 0.99, loss: 0.2 } },
  ])('ends a typed number at an arrow key: $settings', ({ first, last, settings }) => {
    const { session, press } = startSession({ calculateFanout: () => new Promise(() => {}) })
    press('f', ...first, ...'100', 'down', 'down', ...last, 'right')
    expect(inspect(session).fanout).toMatchObject({ settings, draft: { text: '' } })
  })

  it('takes a formula that starts with a letter, and shows its value', async () => {
    const { session, press } = startSession()
    press('f', ...Array(7).fill('down'), ...'ceil(log(N))+2', 'enter')
    // ln 25 is 3.2.
    await expect.poll(() => inspect(session).notice, { timeout: 20_000 }).toBe('ceil(log(N))+2 = 6')
    expect(inspect(session).fanout).toMatchObject({ settings: { fanout: 6 }, draft: { text: '' } })
  })

  it("starts with the open task's model, says how the task differs, and then keeps the learner's changes", async () => {
    const { press } = await renderApp()
    await press('f', 'esc', ...Array(5).fill('down'), 'enter')
    expect(await press('f')).toMatch(/In task 2\.1.*Rounds \(R\) +no limit.*Nodes send +once/s)
    expect(await press('right', 'esc', 'f')).toMatch(/Nodes \(N\) +50/)
  })

  it("doesn't mark a fanout as enough if its sample can't confirm the target", async () => {
    const { press } = await renderApp(
      { calculateFanout: async (query) => calculateFanout({ ...query, target: 0.9999, trials: 200 }) },
      { columns: 120, rows: 40 },
    )
    const frame = await press('f', ...Array(5).fill('down'), ...'250', 'enter')
    expect(frame).toMatch(/\[\d+\] \?/)
    expect(frame).not.toContain('✓')
  })

  it('shows the mean nodes reached by round', async () => {
    const { press } = await renderApp()
    // Round 1 informs 4 nodes. Each of the other 21 then escapes with probability (7/8)^4.
    expect(await press('f', 'page-down', 'page-down', 'page-down')).toMatch(/by round: 1\.0,.*4\.0, 12\.7,/s)
  })

  it('evaluates a preset, whose send limit follows the number of nodes until it is overridden', async () => {
    const { press } = await renderApp({
      calculateFanout: async (query) => calculateFanout({ ...query, trials: 200 }),
    })
    expect(
      await press('f', ...Array(9).fill('down'), 'right', ...Array(9).fill('up'), ...'99', 'enter'),
    ).toMatch(/97\.11%.*Anti-entropy.*median/s)
    expect(await press('right')).toMatch(/99\.95%.*Max sends +12.*memberlist/s)
    expect(await press(...Array(8).fill('down'), '0', 'enter')).toMatch(/never stop sending.*Preset +none/s)
  })

  it.each([
    [40, 12],
    [80, 24],
  ])('solves for a deadline, then evaluates a fanout, at %i×%i', async (columns, rows) => {
    const { press, session } = await renderApp(
      { calculateFanout: async (query) => calculateFanout({ ...query, trials: 1000 }) },
      { columns, rows },
    )
    expect(await press('f', ...Array(5).fill('down'), ...'400', 'enter')).toMatch(/within\s+1\s+s/)
    expect(await press('down', 'down', '2', 'enter')).toMatch(/Fanout \(K\) +2/)
    expect(inspect(session).fanout?.outcome).toMatchObject({
      results: { query: { solve: 'probability', rounds: 2.5 }, isMet: false },
    })
  })

  it('asks for an interval to go with a latency, and keeps every field visible under advice', async () => {
    const { press, session } = await renderApp(
      { calculateFanout: async (query) => calculateFanout({ ...query, trials: 200 }) },
      { columns: 80, rows: 24 },
    )
    expect(await press('f', ...Array(6).fill('down'), ...'100', 'up')).toContain('needs an interval')
    expect(await press(...'110', 'down', 'down', '2', 'down', '3', 'enter')).toMatch(
      /works.*Inputs \(.*Nodes \(N\).*Preset/s,
    )
    expect(inspect(session).fanout?.outcome).toMatchObject({ results: { query: { latencyMs: 100 } } })
  })

  it.each([
    ['target', '99', true],
    ['target', '100', false],
    ['target', '0.3', false],
    ['loss', '60%', false],
    ['nodes', '5000000', false],
  ] as const)('suggests a percent sign for %s %s: %s', async (field, text, isSuggested) => {
    const input = await parseInput(field, text)
    expect(input.kind === 'invalid' && input.reason.includes('End a percentage')).toBe(isSuggested)
  })

  it('takes keys during a calculation, and discards an answer that comes too late', async () => {
    const finishers: (() => void)[] = []
    const { press } = await renderApp({
      calculateFanout: (query) =>
        new Promise((resolve) => finishers.push(() => resolve(calculateFanout(query)))),
    })
    expect(await press('f', 'down', 'right', 'right')).toContain('Previous answer')
    for (const finish of finishers.reverse()) finish()
    expect(await press('down')).toMatch(/ Answer .* 0\.9999\..*Inputs/s)
  })

  it('hides the answer while a number is being typed', async () => {
    const { press } = await renderApp()
    expect(await press('f', ...'1000')).not.toMatch(/K = 3|99\.47%/)
    expect(await press('esc')).toContain('K = 3 is')
  })

  it('keeps the answer while the typed text is invalid', async () => {
    const { press, session } = await renderApp()
    expect(await press('f', 'down', ...'99', 'enter')).toContain(
      '"99" is invalid. Expected a probability from 0.5 to 0.999999.',
    )
    expect(inspect(session).fanout?.draft.text).toBe('')
    await press(...'90%', 'esc')
    expect(inspect(session)).toMatchObject({
      screen: 'fanout',
      fanout: { draft: { text: '' }, settings: { target: 0.99 } },
    })
  })

  it('steps from a typed number to the nearest preset', async () => {
    const { press, session } = await renderApp()
    await press('f', ...'300', 'backspace', 'enter', 'right')
    expect(inspect(session).fanout?.settings.nodes).toBe(50)
  })

  it.each([
    ['target', '99.9%', 0.999],
    ['loss', '.25', 0.25],
    ['nodes', '1,000', 1000],
    ['nodes', '1e6', 1_000_000],
    ['deadlineMs', '2s', 2000],
  ] as const)('reads %s %s', (field, text, value) => {
    expect(parseInput(field, text)).toEqual({ kind: 'valid', value })
  })

  it.each([
    ['target', '1'],
    ['target', '0,99'],
    ['loss', '-0.1'],
    ['nodes', '2.5'],
    ['nodes', '2,5'],
    ['nodes', '1'],
    ['rounds', '5%'],
  ] as const)('rejects %s %s', (field, text) => {
    expect(parseInput(field, text)).toMatchObject({ kind: 'invalid' })
  })

  it.each([
    ['nodes', -1, { settings: { nodes: 2 }, pending: { nodes: 2 } }],
    ['rounds', -1, { settings: { rounds: 0 }, outcome: { kind: 'error' } }],
    ['target', 1, { settings: { target: 0.999999 } }],
  ] as const)('stops %s at its limit in direction %i', (field, by, expected) => {
    const actions = Array(20).fill({ kind: 'fanout-adjust', by })
    expect(actions.reduce(reduceFanout, { ...openFanout(), field })).toMatchObject(expected)
  })
})
