import { assert, beforeAll, describe, expect, it } from 'vitest'
import { isClient } from '../../../../../lib/simulator/protocol/message.ts'
import { getMessage } from '../../../../../lib/ui/screens/stepper/state/stepper.ts'
import type { TuiServices } from '../../../../../lib/ui/terminal/effects/services.ts'
import { renderApp } from '../../render.tsx'
import { deferGrading, flushPromises, inspect, startSession } from '../../start-session.ts'
import { setUpGrading, waitForStepper, waitForWhy } from './grade-mistake.ts'
import { renderGraded } from './render-graded.ts'

const gradeMistake = setUpGrading()
let graded: Awaited<ReturnType<typeof gradeMistake>>
beforeAll(async () => {
  graded = await gradeMistake('1.5', 'fire-and-forget')
})

const grade: TuiServices['grade'] = async (_task, onEvent) => {
  for (const event of graded.events) onEvent(event)
  return graded.report
}

/** Starts grading. Screen-reader mode has no preview to skip. */
async function start(changes: Partial<TuiServices> = {}) {
  const { session, press } = startSession(
    { grade, recordCode: graded.recordCode, ...changes },
    { isScreenReader: true },
  )
  press('enter', 'g')
  await flushPromises()
  const getWhy = () => inspect(session).run?.why ?? assert.fail('Why has no explanation.')
  const getStepper = () => inspect(session).stepper ?? assert.fail("The stepper isn't open.")
  const hasCode = () => getWhy().explanation.events.some(({ code }) => code)
  return { session, press, getWhy, getStepper, hasCode }
}

describe('Why', () => {
  it('appears before the instrumented rerun, and then gains its code', async () => {
    const { gradings, grade } = deferGrading()
    const { session, getWhy, hasCode } = await start({ grade })
    for (const event of graded.events.slice(0, -1)) gradings[0]?.emit(event)
    expect([getWhy().check.status, hasCode()]).toEqual(['failed', false])
    for (const event of graded.events.slice(-1)) gradings[0]?.emit(event)
    await waitForWhy(session)
    expect(hasCode()).toBe(true)
    expect(getWhy().explanation).toBe(graded.report.explanation)
  })

  it('moves through its events with the arrow keys, and stops at both ends', async () => {
    const { press, getWhy } = await start()
    const { events, opensOn } = getWhy().explanation
    expect(getWhy().selected).toBe(opensOn)
    press(...events.map(() => 'up'))
    const visited = events.map(() => {
      const { selected } = getWhy()
      press('down')
      return selected
    })
    expect([...visited, getWhy().selected]).toEqual([...events.keys(), events.length - 1])
  })

  it('explains the next failure at once, and adds its code later', async () => {
    const { session, press, getWhy, hasCode } = await start()
    const first = getWhy()
    press(']')
    expect(getWhy().check).not.toBe(first.check)
    expect([getWhy().explanation.title, hasCode()]).toEqual([getWhy().check.name, false])
    await waitForWhy(session)
    expect(hasCode()).toBe(true)
  })

  it('lists the same events for a screen reader', async () => {
    const app = await renderApp({ grade }, { columns: 80, rows: 24 }, true)
    const text = (await app.press('enter', 'g')).replace(/\s+/g, ' ')
    const positions = graded.report.explanation?.events.map((event) => text.indexOf(event.text)) ?? []
    expect(positions.length).toBeGreaterThan(1)
    expect(positions, text).not.toContain(-1)
    expect(positions).toEqual(positions.toSorted((a, b) => a - b))
  })
})

describe('the stepper', () => {
  async function open(changes?: Partial<TuiServices>) {
    const started = await start(changes)
    started.press('enter')
    await waitForStepper(started.session)
    return { ...started, getEntry: () => started.getStepper().entries[started.getStepper().index] }
  }

  it("opens on the call that Why shows, and returns to Why's event", async () => {
    const { session, press, getWhy, getEntry } = await open()
    const why = getWhy()
    const { code } = why.explanation.events[why.selected] ?? {}
    assert(code)
    expect(getEntry()?.call).toMatchObject({ node: code.node, at: code.at, eventId: code.eventId })
    press('home', 'esc')
    expect([inspect(session).screen, getWhy()]).toEqual(['result', why])
  })

  it.each([
    ['recorded', {}],
    [
      'absent',
      { recordCode: async () => ({ kind: 'unavailable', reason: 'unsupported-language' }) as const },
    ],
    ['absent', { recordCode: () => Promise.reject(new Error('No runner')) }],
  ])('reaches every message when the code is %s (%#)', async (kind, changes) => {
    const { press, getStepper } = await open(changes)
    const { code, entries, source } = getStepper()
    expect(code.kind).toBe(kind)
    press('home')
    const reached = entries.flatMap(() => {
      const message = getMessage(getStepper())
      press('down')
      return message ?? []
    })
    expect(new Set(reached)).toEqual(new Set(source.index.sent.map(({ event }) => event)))
  })

  it("goes to a variable's last change", async () => {
    const { press, getStepper, getEntry } = await open()
    const write = getEntry()
    assert(write?.call?.changes.some(({ path }) => path[0] === 'seen'))
    press(...getStepper().entries.map(() => 'right'))
    for (let count = 0; count < 5 && getStepper().variable !== 'seen'; count++) press('v')
    expect(getEntry()?.call).not.toBe(write?.call)
    press('enter')
    expect(getEntry()?.call).toBe(write?.call)
  })

  it('goes from a message to the call that sent it', async () => {
    const { events, recordCode } = await gradeMistake('1.2', 'inconsistent-trees')
    const { session, press } = await renderGraded([events], undefined, { recordCode })
    await press('enter')
    await waitForStepper(session)
    const getStepper = () => inspect(session).stepper ?? assert.fail("The stepper isn't open.")
    const { entries } = getStepper()
    const index = entries.findIndex(({ event }) => event?.kind === 'deliver' && !isClient(event.src))
    for (const key of ['home', ...Array<string>(index).fill('down')]) session.press(key)
    const message = getMessage(getStepper())
    assert(message)
    await press(':sender')
    expect(entries[getStepper().index]?.call).toMatchObject({ node: message.src, at: message.at })
  })

  it("never records the problem's program, which may be our solution", async () => {
    const files: string[] = []
    const { press, session } = await renderGraded([], undefined, {
      recordCode(file, trace) {
        files.push(file)
        return graded.recordCode(file, trace)
      },
    })
    expect(await press('space', 'enter')).toMatch(/Every event of this run.*the message: /s)
    expect([inspect(session).stepper?.code.kind, files]).toEqual(['absent', []])
  })
})
