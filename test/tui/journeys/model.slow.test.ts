import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { afterAll, assert, beforeAll, expect, it } from 'vitest'
import type { Task } from '../../../lib/course/track/task.ts'
import { screens } from '../../../lib/tui/app/screens.ts'
import { keyTable } from '../../../lib/tui/kit/keys/key-table.ts'
import { typingPauseMs } from '../../../lib/tui/kit/store/watch-saves.ts'
import { toKeys } from '../start-session.ts'
import { observe, observePractice } from './observe.ts'
import { createWorlds, type SavedProgram, type World } from './world.ts'

/** What the learner has achieved, which the UI must never lose, and what's on screen now. */
type Model = {
  passed: Set<string>
  /** As "1.1 2" and "1.1 no-dedup". */
  hints: Set<string>
  wins: Set<string>
  view: ReturnType<typeof observe>
}

type Command = fc.AsyncCommand<Model, World>
/** Returns what was pressed, if the command's name doesn't say. */
type Steps = (model: Model, world: World) => Promise<unknown>

async function press(world: World, ...keys: string[]): Promise<void> {
  for (const key of keys) {
    for (const part of toKeys(key)) {
      const before = observePractice(world.session)
      world.session.press(part === ' ' ? 'space' : part)
      predictRating(world, before, part)
    }
    await world.settle()
    if (key === ':retry' && observe(world.session).isLeaving) await press(world, 'enter')
  }
}

/** Keeps its own count of the ticks, from the keys alone. */
function predictRating(
  { session, practice }: World,
  before: ReturnType<typeof observePractice>,
  key: string,
): void {
  const after = observePractice(session)
  if (after === undefined) practice.ticks.clear()
  if (after?.question !== before?.question)
    expect(after?.stage ?? 'question', 'answers start hidden').toBe('question')
  if (before === undefined || after === undefined) return
  const { id, keyPoints } = before.question
  const ticks = practice.ticks.get(id) ?? new Set()
  const wasComplete = ticks.size === keyPoints.length
  const isTick = before.stage === 'key-points' && before.isOnTop && keyPoints[Number(key) - 1] !== undefined
  if (isTick && !ticks.delete(key)) ticks.add(key)
  practice.ticks.set(id, ticks)
  const isComplete = ticks.size === keyPoints.length
  const confirms = before.stage === 'key-points' && ['model-answer', 'follow-up'].includes(after.stage)
  const movesOn = ticks.size > 0 && ['question', 'summary'].includes(after.stage)
  if (confirms || movesOn || isComplete !== wasComplete) practice.ratings.set(id, isComplete)
}

/** Whether a key changed the screen, scrolled it, started grading or left the UI. A notice alone doesn't count. */
async function hasEffect(world: World, key: string): Promise<boolean> {
  const snapshot = () => [
    { ...world.session.state, notice: '', closed: {} },
    world.leaveRequests.length,
    world.countGradings(),
  ]
  const before = snapshot()
  let hasScrolled = false
  const onScroll = () => {
    hasScrolled = true
  }
  world.session.events.on('scroll', onScroll)
  await press(world, key)
  world.session.events.off('scroll', onScroll)
  return hasScrolled || !isDeepStrictEqual(before, snapshot())
}

/** Every command ends by checking that nothing was lost, either on the track or on disk. */
function command(name: string, isPossible: (view: Model['view']) => unknown, steps: Steps): Command {
  let detail: unknown
  return {
    check: ({ view }) => Boolean(isPossible(view)),
    async run(model, world) {
      detail = await steps(model, world)
      const view = observe(world.session)
      model.view = view
      if (view.hint) model.hints.add(`${view.task?.number} ${view.hint}`)
      if (view.challenge?.isWon) model.wins.add(`${view.challenge.task.number} ${view.challenge.slug}`)
      expect(view.notice).not.toMatch(/Internal error/)
      if (
        view.task &&
        view.result &&
        view.showsResult &&
        view.result.programHash !== world.getProgramHash(view.task)
      )
        expect(view.isMarked, 'an older result is marked').toBe(true)
      expect(new Set(view.passed)).toEqual(model.passed)
      const saved = world.tasks.flatMap((task) => {
        const { status, hints, challenges = [] } = world.getProgress(task)
        return [status, ...hints, ...challenges].map((item) => `${task.number} ${item}`)
      })
      const passes = [...model.passed].map((number) => `${number} passed`)
      expect(saved).toEqual(expect.arrayContaining([...passes, ...model.hints, ...model.wins]))
      const ratings = [...world.readPracticeHistory().ratings].map(
        ([id, { isKnown }]) => [id, isKnown] as const,
      )
      expect(new Map(ratings)).toEqual(world.practice.ratings)
    },
    toString: () => (typeof detail === 'string' ? `${name} ${detail}` : name),
  }
}

const offers = (key: string) => (view: Model['view']) => view.footer.flat().includes(key)
const pick = <Item>(items: Item[], index: number) => items[index % items.length] as Item

/** One key of a pair may be at the end of its range. */
async function expectEffect(world: World, keys: string[]): Promise<string> {
  for (const key of keys.toReversed()) if (await hasEffect(world, key)) return key
  const { screen, notice } = observe(world.session)
  assert.fail(`${keys.join(' and ')} did nothing on the ${screen} screen. ${notice}`)
}

async function finishGrading(model: Model, world: World): Promise<void> {
  // A queued save starts when the grading before it ends.
  do {
    const task = world.getGradedTask()
    await world.finishGrading()
    if (task && world.getProgress(task).status === 'passed') model.passed.add(task.number)
  } while (world.getGradedTask())
}

async function startGrading(world: World): Promise<void> {
  const { task } = observe(world.session)
  const count = world.countGradings()
  await press(world, 'g')
  expect(world.countGradings(), 'g starts grading').toBe(count + 1)
  expect([observe(world.session).screen, world.getGrading()?.task]).toEqual(['result', task])
}

async function escapeToTrack(world: World): Promise<void> {
  for (let count = 0; count < 20; count++) {
    const { screen, isLeaving, isTyping } = observe(world.session)
    if (screen === 'track' && !isTyping) break
    await press(world, isLeaving ? 'enter' : 'esc')
  }
  expect(observe(world.session).screen, 'esc leads to the track').toBe('track')
  world.clock.advance(typingPauseMs)
  expect(
    [world.getGrading()?.trigger ?? 'save', world.countWatchers(), world.clock.timerCount],
    "only a save's grading outlasts its screen, and each task is watched once",
  ).toEqual(['save', world.tasks.length, 0])
}

/** Saves the open task. Only its own pages may give way to the result. */
async function save({ view }: Model, world: World, program: SavedProgram): Promise<void> {
  const count = world.countGradings()
  assert(view.task)
  await world.save(view.task, program)
  expect([world.countGradings(), world.getGradedTask()], 'a save grades').toEqual([count + 1, view.task])
  expectToStay(view, world)
}

const saveAnyTask = (choice: number, program: SavedProgram) =>
  command(
    `save a ${program} program for task`,
    () => true,
    async (model, world) => {
      const task = pick(world.tasks, choice)
      await finishAndPause(model, world)
      const before = observe(world.session)
      await world.save(task, program)
      expect(world.getGradedTask(), 'a save grades').toBe(task)
      await finishAndPause(model, world)
      expect(world.getSavedHash(task), 'its result is saved').toBe(world.getProgramHash(task))
      expectToStay(before, world, task)
      return task.number
    },
  )

function expectToStay(before: Model['view'], world: World, saved: Task | undefined = before.task): void {
  if (saved === before.task && ['task', 'result'].includes(before.screen)) return
  const { screen, result, hint } = observe(world.session)
  expect([screen, hint], 'a save leaves the screen open').toEqual([before.screen, before.hint])
  expect(result).toBe(before.result)
}

async function finishAndPause(model: Model, world: World): Promise<void> {
  await finishGrading(model, world)
  world.clock.advance(typingPauseMs)
  await world.settle()
  // The queue waits for typing to pause.
  await finishGrading(model, world)
}

async function finishAndReturn(model: Model, world: World): Promise<void> {
  await finishAndPause(model, world)
  expectToStay(model.view, world)
  for (let count = 0; count < 20; count++) {
    const { screen, isLeaving } = observe(world.session)
    if (screen === 'task' || screen === 'result') break
    await press(world, isLeaving ? 'enter' : 'esc')
  }
  const { task, result, isMarked } = observe(world.session)
  assert(task)
  expect([result?.programHash, isMarked], 'the new result is on display').toEqual([
    world.getProgramHash(task),
    false,
  ])
}

const canSave = ({ task }: Model['view']) => task
const canGrade = ({ isAboutTask }: Model['view']) => isAboutTask
/** An overlay, such as the message log, hides the challenge's own actions. */
const isInChallenge = ({ screen, challenge, hasPicker, actions }: Model['view']) =>
  screen === 'play' && challenge && !hasPicker && actions.includes('Retry the challenge')

/** What a learner presses to win a challenge. */
const attacks: Record<string, string[]> = {
  'split-tree': [':retry', 'down', 'x', 'up', 'enter', 'enter', 'g'],
  'no-dedup': [':retry', 'enter', 'down', 'down', 'enter', 'enter', 'enter', 'g'],
}

async function playOut(world: World): Promise<void> {
  for (let count = 0; count < 100 && world.clock.timerCount > 0; count++) {
    world.clock.advance(400)
    await world.settle()
  }
}

const index = fc.nat(40)
const finishedProgram = fc.constantFrom<SavedProgram>('correct', 'buggy')
const everyKey = Object.values(keyTable).flatMap(({ keys }) => keys)
const practiceKeys = ['1 2 3', '1', '4', 'enter', 'enter', 'o', 'left', 'right enter', 'esc']
const pressFooterKey = index.map((choice) =>
  command(
    'footer',
    ({ footer }) => footer.length > 0,
    ({ view }, world) => expectEffect(world, pick(view.footer, choice)),
  ),
)
const follow = (key: string, name: string) =>
  fc.constant(command(name, offers(key), (_, world) => expectEffect(world, [key])))
const gradeToTheEnd = fc.constant(
  command('grade', canGrade, async (model, world) => {
    await startGrading(world)
    await finishGrading(model, world)
    await playOut(world)
    expect(observe(world.session).verdict).toBeDefined()
  }),
)

/** The steps of an ordinary sitting appear several times, because random keys alone rarely get far. */
const commands: fc.Arbitrary<Command>[] = [
  pressFooterKey,
  pressFooterKey,
  pressFooterKey,
  index.map((choice) =>
    command(
      'action',
      ({ actions }) => actions.length > 0,
      async ({ view }, world) => {
        const action = `:${pick(view.actions, choice)}`
        await press(world, action)
        return action
      },
    ),
  ),
  fc.constantFrom(...everyKey).map((key) =>
    command(
      `key ${key}`,
      () => true,
      (_, world) => press(world, key),
    ),
  ),
  gradeToTheEnd,
  gradeToTheEnd,
  fc.constant(command('start grading', canGrade, (_, world) => startGrading(world))),
  fc.constant(command('finish grading', () => true, finishGrading)),
  fc.constant(
    command(
      'open a task',
      ({ screen }) => screen === 'track',
      (_, world) => press(world, 'enter'),
    ),
  ),
  follow('a', 'challenge'),
  follow('a', 'challenge'),
  follow('n', 'next task'),
  follow('n', 'next task'),
  fc.constant(
    command('win or :show', isInChallenge, async ({ view }, world) => {
      await press(world, ...(attacks[view.challenge?.slug ?? ''] ?? [':show']))
      await playOut(world)
    }),
  ),
  fc.constant(
    command('hint', canGrade, async (model, world) => {
      await finishGrading(model, world)
      await press(world, 'h')
      expect(observe(world.session).screen).toBe('hints')
    }),
  ),
  fc.constant(
    command('attack the task', canGrade, async (_, world) => {
      await press(world, 'a')
      expect(observe(world.session).screen).toBe('play')
    }),
  ),
  fc.constant(
    command('keep a move', isInChallenge, async (_, world) => {
      await press(world, ':retry', 'enter', 'enter')
      const { challenge } = observe(world.session)
      await press(world, 'a')
      expect(observe(world.session), 'a asks first').toMatchObject({ isLeaving: true, challenge })
      await press(world, 'esc')
    }),
  ),
  fc.constant(
    command(
      'win, and read the fix',
      // The attack closes a cycle only from an end of the line.
      (view) => isInChallenge(view) && view.challenge?.slug === 'no-dedup' && view.challenge.node === 'n1',
      async (_, world) => {
        await press(world, ...(attacks['no-dedup'] ?? []))
        await playOut(world)
        await press(world, 'h')
        expect(observe(world.session).showsFix).toBe(true)
      },
    ),
  ),
  fc.array(fc.constantFrom(...practiceKeys), { maxLength: 12, size: 'max' }).map((keys) =>
    command(
      `practice with ${keys.join(' ')}`,
      ({ screen }) => ['track', 'study', 'practice'].includes(screen),
      async (_, world) => {
        await escapeToTrack(world)
        await press(world, 's', 'enter')
        const missed = [...world.practice.ratings].flatMap(([id, isKnown]) => (isKnown ? [] : id))
        const first = observePractice(world.session)
        assert(first)
        if (missed.length > 0) expect(missed, 'missed questions come first').toContain(first.question.id)
        await press(world, 'enter', ...keys.flatMap((key) => key.split(' ')))
      },
    ),
  ),
  fc.tuple(index, finishedProgram).map(([choice, program]) => saveAnyTask(choice, program)),
  finishedProgram.map((program) =>
    command(
      `check out ${program} programs`,
      () => true,
      async (_, world) => {
        for (const task of world.tasks) await world.save(task, program)
      },
    ),
  ),
  finishedProgram.map((program) =>
    command(`save a ${program} program`, canSave, (model, world) => save(model, world, program)),
  ),
  finishedProgram.map((program) =>
    command(`save a ${program} program, and return to its result`, canSave, async (model, world) => {
      await save(model, world, program)
      await finishAndReturn(model, world)
    }),
  ),
  finishedProgram.map((program) =>
    command(`type a ${program} program, saving every keystroke`, canSave, async (model, world) => {
      const { task } = model.view
      assert(task)
      const { attempts } = world.getProgress(task)
      await save(model, world, 'half-typed')
      await save(model, world, 'half-typed')
      const { screen, result } = observe(world.session)
      for (const typed of ['half-typed', program, 'half-typed', program] as const) {
        await save(model, world, typed)
        await finishGrading(model, world)
        expect(observe(world.session).screen).toBe(screen)
        expect(observe(world.session).result, 'typing causes no flicker').toBe(result)
      }
      expect(world.getProgress(task).attempts, 'typing is one attempt').toBeLessThanOrEqual(attempts + 1)
      await finishAndReturn(model, world)
    }),
  ),
  fc.constant(
    command(
      'wait',
      () => true,
      async (_, world) => {
        world.clock.advance(500)
        await world.settle()
      },
    ),
  ),
]

let worlds: Awaited<ReturnType<typeof createWorlds>>
beforeAll(async () => {
  worlds = await createWorlds()
})
afterAll(() => worlds.close())

const gradeAgain = command(
  'grade from the track',
  () => true,
  async (model, world) => {
    await escapeToTrack(world)
    await press(world, 'esc', 'enter')
    await startGrading(world)
    await finishGrading(model, world)
  },
)

async function runJourney(journey: Iterable<Command>): Promise<void> {
  const world = await worlds.open()
  const model: Model = { passed: new Set(), hints: new Set(), wins: new Set(), view: observe(world.session) }
  try {
    await fc.asyncModelRun(() => ({ model, real: world }), [...journey, gradeAgain])
  } finally {
    await world.session.close()
  }
}

/** The keys that lead from the task list to each screen. Random journeys reach some of them only on some seeds. */
const routes: Record<string, string[]> = {
  track: [],
  task: ['enter'],
  run: ['enter', 'space'],
  result: ['enter', 'g'],
  table: ['enter', 'w'],
  stepper: ['enter', 'g', 'tab', ':step through'],
  hints: ['enter', 'h'],
  solution: ['enter', 'g', 'tab', 'o'],
  study: ['s'],
  practice: ['enter', 's', 'enter'],
  ending: ['enter', 'g', 'c', 'end', 'enter'],
  fanout: ['enter', 'g', 'f'],
  play: ['enter', 'p'],
  challenges: ['a'],
  gossip: ['f', 'space'],
  lww: ['l'],
  help: ['enter', '?'],
  actions: [':'],
}

/** Only a Go program has a race check, and these journeys use TypeScript. That screen's own tests cover a save. */
const reachableScreens = screens.map(({ kind }) => kind).filter((kind) => kind !== 'races')

it.each(reachableScreens)('grades a save of each task from the %s screen', async (kind) => {
  const route = routes[kind]
  assert(route, 'every screen has a route')
  const arrive = command(
    `go to ${kind}`,
    () => true,
    async (model, world) => {
      for (const key of route) {
        await press(world, key)
        await finishGrading(model, world)
        if (key === 'g') await playOut(world)
      }
      expect(observe(world.session).screen).toBe(kind)
    },
  )
  // The open task goes last, because its result replaces its page.
  await runJourney([arrive, saveAnyTask(1, 'correct'), saveAnyTask(0, 'buggy')])
})

/** `UI_JOURNEYS=2000 TEST_SEED=7` searches further. */
const numRuns = Number(process.env.UI_JOURNEYS ?? 100)

it('has no dead key, no dead end and no lost progress, after any journey', {
  timeout: numRuns * 3000,
}, async () => {
  const property = fc.property(fc.commands(commands, { maxCommands: 60, size: 'max' }), runJourney)
  await fc.assert(property, { numRuns, plugins: [fc.defaultReporter({ includeErrorInReport: true })] })
})
