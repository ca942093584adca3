import { beforeAll, expect, it } from 'vitest'
import type { Report } from '../../../lib/report/report.ts'
import { getKeymap } from '../../../lib/tui/app/screens.ts'
import { keyTable, moveAliases } from '../../../lib/tui/kit/keys/key-table.ts'
import { findBinding, getKeys, type Intent } from '../../../lib/tui/kit/keys/keymap.ts'
import { type AppState, getScreen } from '../../../lib/tui/kit/store/state.ts'
import { listActions } from '../../../lib/tui/screens/actions/keys.ts'
import { playSlot } from '../../../lib/tui/screens/playground/reduce.ts'
import { showsRun } from '../../../lib/tui/screens/result/state.ts'
import { getRun } from '../../../lib/tui/screens/run/slot.ts'
import { getActiveTab } from '../../../lib/tui/screens/run/state.ts'
import { ownComparison } from '../../../lib/tui/screens/study/items.ts'
import { studySlot } from '../../../lib/tui/screens/study/state.ts'
import { violatedReport } from '../../render/reports.ts'
import { debriefedReport, gradeEvents, problemRun } from '../fakes.ts'
import { playground } from '../flood-playground.ts'
import { studyTexts } from '../screens/study/texts.ts'
import { deferGrading, flushPromises, inspect, startSession, toKeys } from '../start-session.ts'

const globalLabels = [
  'fanout',
  'lost write',
  'compare',
  'interview',
  'mistakes',
  'concepts',
  'reading',
  'prerequisites',
]

/** States with the same name are explored only once. */
function nameState(state: AppState): string {
  const screen = getScreen(state)
  const run = showsRun(state) && getRun(state)
  if (screen.kind === 'help' || screen.kind === 'actions') return screen.kind
  return [
    screen.kind,
    run && `${getActiveTab(run)} ${run.outcome.kind} ${run.overlay ?? ''}`,
    playSlot.find(state)?.picker?.kind,
    studySlot.is(screen) && screen.tab,
    studySlot.is(screen) && screen.selected[screen.tab] === ownComparison && 'own',
    ...getKeymap(state).bindings.map(({ meaning }) => meaning),
  ]
    .filter(Boolean)
    .join(' ')
}

/** Tries every key and action in every state that they lead to, starting at the task list. */
async function walk(report: Report): Promise<AppState[]> {
  const events = gradeEvents(report)
  const problem = problemRun()
  const replay = async (path: string[]) => {
    const { session } = startSession({
      playground,
      runProblem: async () => problem,
      ...(report.debrief && { getProgress: () => ({ status: 'passed', stars: 0, attempts: 1, hints: [] }) }),
      async grade(_task, onEvent) {
        for (const event of events) onEvent(event)
        return report
      },
    })
    for (const step of path) {
      for (const key of toKeys(step)) session.press(key)
      await flushPromises()
    }
    await session.close()
    return session.state
  }
  const states = new Map<string, AppState>()
  const paths: string[][] = [[]]
  for (const path of paths) {
    const state = await replay(path)
    if (states.has(nameState(state))) continue
    states.set(nameState(state), state)
    for (const binding of getKeymap(state).bindings) {
      // From anywhere else, these lead to the same states as from the task list.
      if (binding.isUnavailable || (path.length > 0 && globalLabels.includes(binding.label ?? ''))) continue
      const steps = binding.meaning ? getKeys(binding) : [`:${binding.description}`]
      paths.push(...steps.map((step) => [...path, step]))
    }
  }
  return [...states.values()]
}

let states: AppState[] = []
beforeAll(async () => {
  states = [...(await walk(violatedReport)), ...(await walk(debriefedReport))]
})

const listKeys = (state: AppState) => getKeymap(state).bindings.flatMap(getKeys)
const findRepeated = (keys: string[]) => keys.filter((key, index) => keys.indexOf(key) !== index)

it('reaches every screen, and the tabs of a run', () => {
  const screens = [
    'track',
    'task',
    'result',
    'run',
    'stepper',
    'hints',
    'solution',
    'play',
    'challenges',
    'fanout',
    'gossip',
    'lww',
    'study',
    'practice',
    'ending',
    'help',
    'actions',
    'table',
  ]
  expect(new Set(states.map((state) => getScreen(state).kind))).toEqual(new Set(screens))
  const tabs = states.flatMap((state) => getRun(state) ?? []).map(getActiveTab)
  expect(tabs).toEqual(expect.arrayContaining(['Debrief', 'Why', 'Table', 'Checks', 'Network']))
})

it('lists each key under one meaning', () => {
  const bound = Object.values(keyTable).flatMap(({ keys }) => keys)
  expect(findRepeated([...bound, ...moveAliases.keys()])).toEqual([])
})

it('binds no key twice on a screen', () => {
  for (const state of states) expect(findRepeated(listKeys(state)), nameState(state)).toEqual([])
})

it('binds g, h, w, e and a on every tab and screen of a task', () => {
  const screens = ['task', 'result', 'run', 'stepper', 'hints', 'solution']
  for (const state of states.filter(({ stack }) => stack.some(({ kind }) => kind === 'task')))
    if (screens.includes(getScreen(state).kind))
      expect(listKeys(state), nameState(state)).toEqual(expect.arrayContaining([...'ghwea']))
})

it("shares a result's keys among its tabs", () => {
  const results = states.filter((state) => getScreen(state).kind === 'result' && !getRun(state)?.overlay)
  for (const state of results)
    expect(listKeys(state), nameState(state)).toEqual(expect.arrayContaining([...'eopsfcl]', 'space']))
})

it('offers the calculator, the demos and the study material in every action list', () => {
  for (const state of states.filter((other) => listKeys(other).includes(':'))) {
    const available = listActions(getKeymap(state), '').filter(({ isUnavailable }) => !isUnavailable)
    expect(
      available.map(({ label }) => label),
      nameState(state),
    ).toEqual(expect.arrayContaining(globalLabels))
  }
})

it('keeps a playground that the study material covers', async () => {
  const mistakes = studyTexts.mistakes.map((mistake) => ({ ...mistake, hasChallenge: true as const }))
  const { session, press } = startSession({
    playground,
    studyTexts: async () => ({ ...studyTexts, mistakes }),
  })
  for (const key of ['p', ':mistakes']) {
    press(key)
    await flushPromises()
  }
  expect(findBinding(getKeymap(session.state), 'a')?.isUnavailable).toBe(true)
})

it('runs the same command for a character key on every screen', () => {
  const commands: Record<string, Set<Intent['kind']>> = {}
  for (const binding of states
    .flatMap((state) => getKeymap(state).bindings)
    .filter((other) => !other.isUnavailable))
    for (const key of getKeys(binding).filter(({ length }) => length === 1)) {
      commands[key] ??= new Set()
      commands[key].add((typeof binding.intent === 'function' ? binding.intent(key) : binding.intent).kind)
    }
  // These screens keep separate state, so one meaning takes several commands.
  expect(Object.fromEntries(Object.entries(commands).filter(([, kinds]) => kinds.size > 1))).toEqual({
    '/': new Set(['track-search', 'study-search']),
    L: new Set(['press-on-task', 'language']),
    a: new Set(['challenge-list', 'challenge']),
    e: new Set(['press-on-task', 'edit']),
    g: new Set(['press-on-task', 'grade']),
    h: new Set(['press-on-task', 'hint']),
    o: new Set(['solution', 'practice-toggle-answer', 'table-changed']),
    q: new Set(['quit', 'pop']),
    v: new Set(['node', 'play-value']),
  })
})

it.each([
  { keys: ['enter', 'e'], changes: { editorError: 'Set $EDITOR.' }, reason: 'Set $EDITOR.' },
  { keys: ['/', 'z', 'z', 'enter'], reason: 'No task is selected.' },
  {
    keys: ['enter', 'g', 'tab'],
    changes: { grade: deferGrading().grade },
    reason: 'No run has finished yet.',
  },
  { keys: ['l', 'space'], isScreenReader: true, reason: 'arrows' },
])(
  'gives the reason that a key is unavailable: $reason',
  ({ keys, changes, isScreenReader = false, reason }) => {
    const { session, press } = startSession(changes, { isScreenReader })
    press(...keys)
    expect(session.state.notice).toContain(reason)
  },
)

it('offers the action list and the help everywhere but in a text field', () => {
  for (const state of states.filter((other) => getScreen(other).kind !== 'help' && !getKeymap(other).typed))
    expect(listKeys(state), nameState(state)).toEqual(expect.arrayContaining([':', '?', 'q']))
})

it('selects an action when you type its name, whether or not it has a key', () => {
  for (const keymap of states.map(getKeymap))
    for (const { label } of keymap.bindings.filter(
      (binding) => binding.label && binding.description && binding.meaning !== 'actions',
    ))
      expect(listActions(keymap, label ?? '')[0]?.label).toBe(label)
})

it.each([':grade', ':grad', ':grade your'])('grades on %s, although editing mentions grading', (action) => {
  const { session, press } = startSession()
  press('enter', action)
  expect(inspect(session).screen).toBe('result')
})
