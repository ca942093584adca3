import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createServices } from '../../../lib/cli/tui-services/services.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { getKeymap } from '../../../lib/tui/app/screens.ts'
import { getKeys, listOffered } from '../../../lib/tui/kit/keys/keymap.ts'
import type { TuiServices } from '../../../lib/tui/kit/store/services.ts'
import { tableSlot } from '../../../lib/tui/screens/table/state.ts'
import { createCapturingContext } from '../../cli/harness/context.ts'
import { createDirWithWorkspace, track } from '../../cli/workbench.ts'
import { violatedReport } from '../../render/reports.ts'
import { debriefedReport, fakeServices, problemRun } from '../fakes.ts'
import { flushPromises, inspect, startSession } from '../start-session.ts'

const cleanUps: (() => void)[] = []
const loads = new Map<string, Promise<unknown>>()
/** The services whose outcome depends on the task are real. Grading isn't. */
let courseServices: Partial<TuiServices>

function loadOnce<Result>(key: string, load: () => Promise<Result>): Promise<Result> {
  if (!loads.has(key)) loads.set(key, load())
  return loads.get(key) as Promise<Result>
}

function memoize<Result>(read: (task: Task) => Result) {
  const results = new Map<Task, Result>()
  return (task: Task) => {
    if (!results.has(task)) results.set(task, read(task))
    return results.get(task) as Result
  }
}

/** One load can start another. */
async function waitForLoads(): Promise<void> {
  const count = loads.size
  await Promise.allSettled(loads.values())
  await flushPromises()
  if (loads.size > count) await waitForLoads()
}

beforeAll(async () => {
  const cwd = await createDirWithWorkspace()
  const { context } = createCapturingContext(cwd, {}, (cleanUp) => cleanUps.push(cleanUp))
  const real = createServices(context, track, { folder: path.join(cwd, 'gossip-workspace') })
  courseServices = {
    track,
    getFile: real.getFile,
    readTask: memoize(real.readTask),
    readHints: memoize(real.readHints),
    runProblem: memoize(async () => problemRun()),
    studyTexts: () => loadOnce('study', real.studyTexts),
    runTable: (request, signal) =>
      loadOnce(`table ${request.task.number}`, () => real.runTable(request, signal)),
    playground: {
      ...fakeServices().playground,
      load: (task, ...options) =>
        loadOnce(`playground ${task.number}`, () => real.playground.load(task, ...options)),
    },
  }
})

afterAll(() => {
  for (const cleanUp of cleanUps) cleanUp()
})

const learners = [
  { name: 'new', status: 'new', report: undefined },
  { name: 'failed', status: 'started', report: violatedReport },
  { name: 'passed', status: 'passed', report: debriefedReport },
] as const

/** The keys that lead to the list, each of the four pages and the result. */
const routes = [[], ['enter'], ['enter', 'tab'], ['enter', 'tab', 'tab'], ['enter', 'shift-tab'], ['g']]

describe.each([
  { number: '0.1', tableTask: '1.1' },
  { number: '1.1', tableTask: '1.1' },
  { number: '5.2', tableTask: '5.3' },
])('task $number', ({ number, tableTask }) => {
  async function follow({ status, report }: (typeof learners)[number], keys: string[]) {
    const ui = startSession({
      ...courseServices,
      getProgress: () => ({ status, stars: 0, attempts: 0, hints: [] }),
      isStarted: () => report !== undefined,
      lastResult: () => report && { report },
      async grade(_task, onEvent) {
        const graded = report ?? { ...violatedReport, isStub: true }
        onEvent({ kind: 'done', report: graded })
        return graded
      },
    })
    ui.press('/', ...number, 'esc')
    for (const key of keys) {
      ui.press(key)
      await waitForLoads()
    }
    await ui.session.close()
    const { screen, task, track: list } = inspect(ui.session)
    return { state: ui.session.state, place: [screen, task?.page, list?.searching, ui.leaveRequests.length] }
  }

  it("doesn't start the playground if its question is canceled", async () => {
    expect(inspect(await follow(learners[0], ['p'])).play?.picker?.kind).toBe('stub')
    expect(inspect(await follow(learners[0], ['p', 'esc'])).screen).toBe('track')
  })

  it('leads to the Goal with Enter, past the end of any table', async () => {
    const pressEnter = (count: number) => follow(learners[0], Array(count).fill('enter'))
    const playback = tableSlot.find((await pressEnter(4)).state)?.playback
    if (tableTask === number)
      expect(playback).toMatchObject({ isPlaying: false, at: playback?.table.rows.length })
    expect(inspect(await pressEnter(5))).toMatchObject({ screen: 'task', task: { page: 'Goal' } })
  })

  it.each(learners)('offers only keys that lead somewhere if it is $name', async (learner) => {
    for (const route of routes) {
      const before = await follow(learner, route)
      const keymap = getKeymap(before.state)
      const keys = [...listOffered(keymap), ...listOffered(keymap, 'above-footer')].flatMap(getKeys)
      expect(keys).toEqual(expect.arrayContaining([...'ghwe']))
      // Grading again ends on the same screen, and so does switching the language.
      for (const key of keys.filter((other) => other !== 'L' && (other !== 'g' || !route.includes('g')))) {
        const { state, place } = await follow(learner, [...route, key])
        const pressed = [...route, key].join(' ')
        const table = tableSlot.find(state)
        expect(place, pressed).not.toEqual(before.place)
        if (table)
          expect([table.request.task.number, table.playback?.isPlaying], pressed).toEqual([tableTask, true])
        if (table && tableTask !== number) expect(state.notice, pressed).toContain(tableTask)
        else expect(state.notice, pressed).toBe('')
      }
    }
  })
})
