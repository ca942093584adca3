import stringWidth from 'string-width'
import { describe, expect, it, vi } from 'vitest'
import type { CodeRecording } from '../../../../../lib/runtime/program/code-recording.ts'
import type { TuiServices } from '../../../../../lib/ui/terminal/effects/services.ts'
import type { TerminalSize } from '../../../../../lib/ui/terminal/state/app.ts'
import { getCodeLine } from '../../../../../lib/ui/terminal/state/run-code.ts'
import { flushPromises, inspect, startGraded } from '../../start-session.ts'
import { gradedEvents, helperFile, mainFile, recording, trace } from './code-fixture.ts'
import { renderGraded } from './render-graded.ts'

const render = (size?: TerminalSize, recordCode: TuiServices['recordCode'] = async () => recording) =>
  renderGraded([gradedEvents], size, { recordCode })

async function start(recordCode: TuiServices['recordCode'] = async () => recording) {
  const started = await startGraded({
    recordCode,
    async grade(_task, onEvent) {
      const [done] = gradedEvents
      if (done?.kind !== 'done') throw new Error('The fixture has no report.')
      onEvent(done)
      return done.report
    },
  })
  const press = async (...keys: string[]) => {
    for (const key of keys) {
      started.press(key)
      await flushPromises()
    }
    const { state } = started.session
    const { viewer } = inspect({ state }).run ?? {}
    return { node: viewer?.node, at: viewer?.at, ...getCodeLine(state) }
  }
  return { ...started, press }
}

describe('recording', () => {
  it('starts when the tab first opens, and happens once for a run', async () => {
    const recordCode = vi.fn(async () => recording)
    const { press } = await start(recordCode)
    await press('tab', 'tab', 'tab')
    expect(recordCode).not.toHaveBeenCalled()
    await press('tab', 'tab', 'shift-tab', 'left')
    expect(recordCode.mock.calls).toEqual([[mainFile, trace]])
  })

  it('is ignored if it finishes after a new grading', async () => {
    let finish = (_: CodeRecording) => {}
    const { press, session } = await start(() => new Promise((resolve) => (finish = resolve)))
    await press(':code', 'g')
    finish(recording)
    await press('left')
    expect(inspect(session).run?.recordings.size).toBe(0)
  })

  it.each([
    ['unsupported-language', /only for TypeScript/],
    ['program-changed', /has changed.*Grade it again/s],
    ['too-large', /too large to record/],
    ['did-not-finish', /out of time or memory/],
  ] as const)('explains why it is unavailable: %s', async (reason, sentence) => {
    const { press } = await render(undefined, async () => ({ kind: 'unavailable', reason }))
    expect(await press(':code')).toMatch(sentence)
  })

  it('ignores the keys without a notice while it is in progress', async () => {
    const { press, session } = await start(() => new Promise(() => {}))
    expect(await press(':code', 'left')).toMatchObject({ at: 600 })
    expect(inspect(session).notice).toBe('')
  })

  it('shows the source while it is in progress', async () => {
    const { press } = await render(undefined, () => new Promise(() => {}))
    expect(await press(':code')).toMatch(/Loading.*\d+ events.*1 {2}const draft/s)
  })

  it('shows an error', async () => {
    const { press } = await render(undefined, () => Promise.reject(new Error('No runner.')))
    expect(await press(':code')).toMatch(/Recording your code failed.*No runner/s)
  })
})

describe('navigation', () => {
  const sendingLine = { node: 'n1', at: 100, file: helperFile, line: 2 }

  it('goes from a Why step to the line that sent its message', async () => {
    expect(await (await start()).press(':step 1', ':code')).toEqual(sendingLine)
  })

  it('goes from a Why step without an event to its node and time', async () => {
    expect(await (await start()).press(':code')).toMatchObject({ node: 'n3', at: 600 })
  })

  it('moves the selection when the tab opens, and moves it back unless the learner has stepped', async () => {
    const { press } = await start()
    expect(await press('tab', 'tab', 'tab', 'tab')).toMatchObject({ node: 'n1', at: 100 })
    expect(await press('tab')).toEqual({ node: 'n3', at: 600 })
    expect(await press('shift-tab', 'right', 'tab')).toEqual({ node: 'n1', at: 500 })
  })

  it('distinguishes messages that arrive at the same time', async () => {
    const senders = []
    for (const ups of [[], ['up']]) {
      const { press } = await start()
      senders.push(await press('tab', 'tab', 'tab', ...ups, ':code'))
    }
    expect(senders.map(({ node }) => node).sort()).toEqual(['n2', 'n3'])
    expect(senders).toMatchObject(Array(2).fill({ at: 510, file: helperFile, line: 2 }))
  })

  it("goes from a client's request to its handler", async () => {
    const { press } = await start()
    expect(await press('tab', 'tab', 'tab', ...Array(30).fill('up'), ':code')).toEqual({
      ...sendingLine,
      file: mainFile,
      line: 42,
    })
  })

  it('follows the message being handled back to its sender', async () => {
    const { press } = await start()
    expect(await press(':step 1', ':code', ':next node', 'right')).toMatchObject({ node: 'n2', at: 110 })
    expect(await press(':sender')).toEqual(sendingLine)
  })

  it("moves the shared clock through the node's steps, and stops at the ends", async () => {
    const { press } = await start()
    await press(':code')
    const times = []
    for (const key of ['right', 'left', 'left', 'left', 'left', 'right']) times.push((await press(key)).at)
    expect(times).toEqual([600, 510, 120, 110, 110, 120])
  })

  it("goes back through a variable's changes, skipping the other steps", async () => {
    const { press } = await start()
    expect((await press(':code', 'v', 'enter')).at).toBe(510)
    expect((await press('enter')).at).toBe(110)
    expect((await press('enter')).at).toBe(110)
  })

  it('puts the cursor on the line that changed the variable', async () => {
    expect(await (await start()).press(':code', 'v', 'enter')).toMatchObject({ file: mainFile, line: 42 })
  })

  it('returns to the first Why step from code that ran before it', async () => {
    const startup = { node: 'n1', at: 0, activity: '', lines: [], sends: [], changes: [], caught: [] }
    const { press } = await start(async () =>
      recording.kind === 'recorded' ? { ...recording, steps: [startup, ...recording.steps] } : recording,
    )
    expect(await press(':step 1', ':code', 'left')).toMatchObject({ at: 0 })
    expect(await press(...Array(4).fill('shift-tab'), ':code')).toEqual(sendingLine)
  })

  it('opens the editor at the cursor, which crosses files', async () => {
    const { press, leaveRequests } = await start()
    await press(':step 1', ':code', 'e', 'up', 'up', 'e', 'tab', 'e')
    expect(leaveRequests).toEqual([
      { kind: 'edit', file: helperFile, line: 2 },
      { kind: 'edit', file: mainFile, line: 43 },
      { kind: 'edit', file: mainFile },
    ])
  })
})

describe('the Code tab', () => {
  it('marks the executed lines of every file, and folds the rest', async () => {
    const frame = await (await render()).press(':step 1', ':code')
    expect(frame).toMatch(/Why {2}Table {2}Network {2}Messages \[Code] Checks/)
    expect(frame).toMatch(/broadcast 42 from c\d.*… \d+ lines.*42▌ seen.add.*forward.ts/s)
    expect(frame).toMatch(/▸ {2}2 2x▌ +node.send\(peer, body\).*sent \w+ 42 to n., n./s)
  })

  it("shows a variable's history", async () => {
    expect(await (await render()).press(':code')).toMatch(/History of seen at n3.*510 ms +added 43/s)
    const { press } = await render({ columns: 120, rows: 40 })
    expect(await press(':code', 'left')).toMatch(/History of seen at n3.*▸ +510 ms/s)
  })

  it('says why it moved the clock', async () => {
    expect(await (await render()).press('tab', 'tab', 'tab', 'tab')).toContain(
      'Step 1 of the failure: n1 sent 42 to n2.',
    )
  })

  it('is cited by the Why tab', async () => {
    expect(await (await render()).press(':step 1')).toContain('n1 sent 42 to n2. (forward.ts:2)')
  })

  it('names the variable keys and the time of the last change in 80 columns', async () => {
    const frame = await (await render({ columns: 80, rows: 24 })).press(':code', 'v')
    expect(frame).toMatch(/its change at 510 ms.*v variable +enter change/s)
  })

  it('names the key that reveals more variables', async () => {
    const changes = [...'abcdefghij'].map((name) => ({ path: [name], to: '0' }))
    const steps = [{ node: 'n3', at: 0, activity: '', lines: [], sends: [], changes, caught: [] }]
    const { press } = await render({ columns: 80, rows: 24 }, async () => ({
      kind: 'recorded',
      sources: {},
      steps,
    }))
    expect(await press(':code')).toMatch(/\d more \(v\)/)
  })

  it('unfolds the source when the cursor moves', async () => {
    const { press } = await render()
    expect(await press(':code', ...Array(10).fill('up'))).toMatch(/▸ 33 {2}\/\/ filler 32.*↑ \d+ lines/s)
  })

  it('shows caught exceptions and what changed', async () => {
    const { press } = await render()
    expect(await press(':code', 'left', 'v')).toMatch(
      /43▌ try.*caught TypeError: no peer.*seen = Set\(2\) { 42, 43 }.*└ added 43/s,
    )
    expect(await press('left')).toMatch(/seen = Set\(1\) { 42 }(?!.*added)/s)
  })

  it('shows the source or the variables in the smallest window', async () => {
    const { press } = await render({ columns: 40, rows: 12 })
    const frames = [await press(':code'), await press('v')]
    expect(frames[0]).toMatch(/\[Code] 5 of 6.*▸ 43▌ try/s)
    expect(frames[1]).toContain('▸ seen = Set(2) { 42, 43 }')
    for (const line of frames.join('\n').split('\n')) expect(stringWidth(line)).toBeLessThanOrEqual(40)
  })
})
