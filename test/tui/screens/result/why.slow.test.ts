import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, assert, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createServices } from '../../../../lib/cli/tui-services/services.ts'
import { requireTask } from '../../../../lib/course/track/resolve-task.ts'
import { taskFilePath } from '../../../../lib/course/workspace/workspace.ts'
import type { GradeEvent } from '../../../../lib/report/grade-event.ts'
import type { TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { getMessage } from '../../../../lib/tui/screens/stepper/state.ts'
import { findKeyLine } from '../../../analysis/explain/shown-lines.ts'
import { createCapturingContext } from '../../../cli/harness/context.ts'
import { collapseWhitespace, createDirWithWorkspace, programPath, track } from '../../../cli/workbench.ts'
import { locateProgram } from '../../../support/program-files.ts'
import { manualClock } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { inspect } from '../../start-session.ts'

const task = requireTask(track, '1.5', '.')
const cleanUps: (() => void)[] = []
afterAll(() => {
  for (const cleanUp of cleanUps) cleanUp()
})

/** Grades a program for task 1.5 with the real services, which also saves the result. */
async function gradeProgram(program: string) {
  const cwd = await createDirWithWorkspace()
  const workspace = { folder: path.join(cwd, 'gossip-workspace') }
  const [file, source] = [taskFilePath(workspace, task), readFileSync(program, 'utf8')]
  writeFileSync(file, source)
  const { context } = createCapturingContext(cwd, { EDITOR: 'true' }, (cleanUp) => cleanUps.push(cleanUp))
  const real = createServices(context, track, workspace)
  const events: GradeEvent[] = []
  const report = await real.grade(task, (event) => events.push(event), new AbortController().signal)
  return { file, source, real, events, report }
}

/** An ack for one batch clears the whole outbox, on line 39. */
let outbox: Awaited<ReturnType<typeof gradeProgram>>
beforeAll(async () => {
  outbox = await gradeProgram(locateProgram('1.5-ack-clears-outbox'))
})

/** Opens the task. A grading stops after its first failing run, until `finishGrading`. */
async function openTask({
  graded = outbox,
  isScreenReader = false,
  services = {} as Partial<TuiServices>,
} = {}) {
  const { real, events, report } = graded
  let finishGrading = () => {}
  const app = await renderApp(
    {
      ...real,
      clock: manualClock(),
      watchRecord: () => () => {},
      async grade(_task, onEvent, signal) {
        const count = events.findIndex((event) => event.kind === 'run' && event.outcome === 'incorrect') + 1
        for (const event of events.slice(0, count)) onEvent(event)
        await new Promise<void>((resolve) => {
          finishGrading = resolve
          signal.addEventListener('abort', () => resolve())
        })
        for (const event of events.slice(count)) onEvent(event)
        return report
      },
      ...services,
    },
    undefined,
    isScreenReader,
  )
  const getState = () => inspect(app.session)
  /** Resolves to the frame. */
  async function waitUntil(isDone: () => unknown): Promise<string> {
    await vi.waitUntil(isDone, { timeout: 60_000, interval: 5 })
    return app.press()
  }
  function getWhy() {
    const why = getState().run?.why
    assert(why)
    return { ...why, ...why.explanation, event: why.explanation.events[why.selected] }
  }
  function getStepper() {
    const { stepper } = getState()
    assert(stepper)
    return { ...stepper, entry: stepper.entries[stepper.index] }
  }
  await app.press(...'/1.5', 'enter')
  return {
    ...app,
    getState,
    getWhy,
    getStepper,
    waitUntil,
    async startGrading() {
      await app.press('g')
      return getState().run?.preview ? app.press('enter') : app.text()
    },
    finishGrading() {
      finishGrading()
      return waitUntil(() => getState().run?.outcome.kind === 'graded')
    },
    async openStepper(keys = ['enter']) {
      await app.press(...keys)
      return waitUntil(() => getStepper().code.kind !== 'loading')
    },
  }
}

/** Opens the saved result. */
async function openResult(...options: Parameters<typeof openTask>) {
  const app = await openTask(...options)
  await app.waitUntil(() => app.getState().run?.viewer)
  await app.press('enter')
  return app
}

const hasCode = ({ events }: { events: { calls?: unknown }[] }) => events.some(({ calls }) => calls)

describe('Why', () => {
  it("appears during grading, and gains its code with the report's explanation", async () => {
    const { startGrading, finishGrading, getWhy, press } = await openTask()
    expect(await startGrading()).toMatch(/grading.*\[Why].*▸/s)
    expect(hasCode(getWhy())).toBe(false)
    await finishGrading()
    expect(getWhy().explanation).toBe(outbox.report.explanation)
    expect(await press()).toMatch(/39▌ +box\.clear\(\)/)
  })

  it('keeps the run and the event that the learner chose, when the report and the code arrive', async () => {
    const { startGrading, finishGrading, getWhy, press, waitUntil } = await openTask()
    await startGrading()
    await press(...getWhy().events.map(() => 'up'))
    const { check, event } = getWhy()
    await finishGrading()
    await waitUntil(() => getWhy().isComplete)
    expect(hasCode(getWhy())).toBe(true)
    expect(getWhy()).toMatchObject({ check, event: { at: event?.at, text: event?.text } })
  })

  it('explains a saved result, with its code', async () => {
    const { getWhy, text } = await openResult()
    expect(getWhy().explanation).toEqual(outbox.report.explanation)
    expect(text()).toMatch(/39▌ +box\.clear\(\)/)
  })

  it('explains a second failure at once, and adds its code after the instrumented rerun', async () => {
    const graded = await gradeProgram(programPath('1.5', 'mistakes/blocks-until-acked.ts'))
    let release = () => {}
    const released = new Promise<void>((resolve) => {
      release = resolve
    })
    const recordCode: TuiServices['recordCode'] = (...args) =>
      released.then(() => graded.real.recordCode(...args))
    const app = await openTask({ graded, services: { recordCode } })
    await app.startGrading()
    await app.finishGrading()
    const first = app.getWhy()
    const frame = await app.press(']')
    const second = app.getWhy()
    expect(second.check).not.toBe(first.check)
    expect(collapseWhitespace(frame)).toContain(second.check.message)
    expect(hasCode(second)).toBe(false)
    release()
    expect(await app.waitUntil(() => app.getWhy().isComplete)).toMatch(/\d▌/)
  })

  it('moves through the events with the arrow keys, and shows the code of each', async () => {
    const { getWhy, press } = await openResult()
    const { events } = getWhy()
    await press(...events.map(() => 'up'))
    for (const [index, event] of events.entries()) {
      expect(getWhy().selected).toBe(index)
      expect(await press()).toContain(findKeyLine(event)?.text.trim() ?? '▸')
      await press('down')
    }
    expect(getWhy().selected).toBe(events.length - 1)
  })

  it('scrolls the code, and gives it the whole screen until Esc', async () => {
    const { press, text } = await openResult()
    const opening = text()
    expect(opening).toContain('more (PgDn)')
    expect(await press('page-down', 'page-down')).toMatch(/▸.*above \(PgUp\)/s)
    const zoomed = await press('z')
    expect(zoomed).toMatch(/32 {2}node\.every.*43 {2}\}\)/s)
    expect(zoomed).not.toContain('▸')
    expect(await press('esc')).toBe(opening)
  })

  it('opens the editor at the line that it shows', async () => {
    const { press, leaveRequests } = await openResult()
    await press('e')
    expect(leaveRequests).toEqual([{ kind: 'edit', file: outbox.file, line: 39 }])
  })

  it('lists the same events for a screen reader', async () => {
    const { getWhy, text } = await openResult({ isScreenReader: true })
    const frame = collapseWhitespace(text())
    const positions = getWhy().events.map((event) => frame.indexOf(event.text))
    expect(getWhy().explanation).toEqual(outbox.report.explanation)
    expect(positions, frame).not.toContain(-1)
    expect(positions).toEqual(positions.toSorted((a, b) => a - b))
    expect(frame).not.toMatch(/[│─▶▌]/)
  })
})

it('offers no hint for an error that came before any failed check', async () => {
  const app = await openResult({ graded: await gradeProgram(locateProgram('1.5-missing-await')) })
  expect(await app.press('h')).toContain('No hint is about this error.')
})

describe('the stepper', () => {
  async function openStepper(...options: Parameters<typeof openResult>) {
    const app = await openResult(...options)
    await app.openStepper()
    return app
  }

  it("opens on the call that Why shows, and edits that call's code", async () => {
    const { getWhy, getStepper, text, press, leaveRequests } = await openStepper()
    const { at, node, eventId } = getWhy().event?.calls?.[0] ?? {}
    expect(getStepper().entry?.call).toMatchObject({ at, node, eventId })
    expect(text()).toMatch(/39▌ +box\.clear\(\)/)
    await press('e')
    expect(leaveRequests).toEqual([{ kind: 'edit', file: outbox.file, line: 39 }])
  })

  it('opens on the same message if Why has selected an arrow', async () => {
    const app = await openResult()
    const { events, selected } = app.getWhy()
    const { trace } = app.getState().run?.viewer?.network ?? {}
    const index = events.findIndex(
      ({ arrow, eventId = -1 }) =>
        arrow && arrow.outcome !== 'dropped' && trace?.events[eventId]?.kind === 'send',
    )
    await app.press(...Array<string>(Math.abs(index - selected)).fill(index < selected ? 'up' : 'down'))
    expect(app.getWhy().selected).toBe(index)
    await app.openStepper()
    expect(getMessage(app.getStepper())?.id).toBe(events[index]?.eventId)
    expect(app.text()).toContain('(sent ')
  })

  it('reaches every message of the run', async () => {
    const { getStepper, session } = await openStepper()
    const { entries, source } = getStepper()
    session.press('home')
    const reached = entries.map(() => {
      const message = getMessage(getStepper())
      session.press('down')
      return message
    })
    const sent = source.trace.events.filter(({ kind }) => kind === 'send')
    expect(sent.filter((event) => !reached.some((message) => message === event))).toEqual([])
  })

  it("moves between one node's events", async () => {
    const { getStepper, press } = await openStepper()
    const { entries, index, entry } = getStepper()
    const own = entries.filter(({ node }) => node === entry?.node)
    for (const expected of entries
      .slice(0, index)
      .filter((other) => own.includes(other))
      .slice(-4)
      .reverse()) {
      await press('left')
      expect(getStepper().entry).toBe(expected)
    }
    await press('right', 'right', 'right', 'right')
    expect(getStepper().index).toBe(index)
  })

  it("goes to a variable's last change", async () => {
    const { getStepper, press } = await openStepper()
    const { entry } = getStepper()
    expect(await press('v', 'v')).toContain('outbox = ')
    expect(getStepper().variable).toBe('outbox')
    const help = await press('?')
    expect(help).toMatch(/enter .*last change.*next event.*this node's events.*next variable/s)
    expect(help).not.toMatch(/\d+ more/)
    await press('esc')
    expect(await press('enter')).toMatch(/21▌ +box\.add\(value\)/)
    expect(getStepper().entry?.node).toBe(entry?.node)
  })

  it('goes to the code that sent a message', async () => {
    const { getStepper, press } = await openStepper()
    const message = getMessage(getStepper())
    await press(':sender')
    expect(getStepper().entry?.call?.sends).toContainEqual(expect.objectContaining({ eventId: message?.id }))
  })

  async function expectEventsWithoutCode({ getStepper, press }: Awaited<ReturnType<typeof openTask>>) {
    const frame = await press('end', 'up')
    expect(getStepper().index).toBe(getStepper().entries.length - 2)
    expect(frame).toContain('the message: ')
    expect(frame).not.toMatch(/node\.on|v variable/)
  }

  it("shows the events of a language that can't be instrumented", async () => {
    const recordCode = async () => ({ kind: 'unavailable', reason: 'unsupported-language' }) as const
    const app = await openStepper({ services: { recordCode } })
    expect(app.text()).toContain("can't record which lines")
    await expectEventsWithoutCode(app)
  })

  it('shows the events of a program that has changed since', async () => {
    const app = await openResult()
    writeFileSync(outbox.file, outbox.source.replace('every(100', 'every(70'))
    onTestFinished(() => writeFileSync(outbox.file, outbox.source))
    expect(await app.openStepper()).toContain('Your program has changed')
    await expectEventsWithoutCode(app)
  })

  it("never records or shows the code of the problem's program", async () => {
    const recordCode = vi.fn(outbox.real.recordCode)
    const app = await openTask({ services: { recordCode } })
    await app.waitUntil(() => app.getState().task?.problem?.kind === 'loaded')
    expect(await app.press('space', 'tab')).toContain('[Why]')
    expect(hasCode(app.getWhy())).toBe(false)
    // On the Problem, Enter continues to the Idea.
    await app.openStepper([...':step', 'enter'])
    await expectEventsWithoutCode(app)
    expect(recordCode).not.toHaveBeenCalled()
  })
})
