import { loadTrack } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { calculateFanout } from '../../lib/demos/fanout/calculate.ts'
import { runGossip } from '../../lib/demos/fanout/gossip-run.ts'
import type { ProblemRun } from '../../lib/grading/lesson/run-problem.ts'
import type { GradeEvent } from '../../lib/report/grade-event.ts'
import { type CheckResult, failedChecks, type Report } from '../../lib/report/report.ts'
import type { Debrief } from '../../lib/rules/grader/lesson.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import type { TaskProgressSummary, TuiClock, TuiServices } from '../../lib/tui/kit/store/services.ts'
import { broadcast, floodTrace, ring } from '../render/flood.ts'
import { passedReport, violatedReport } from '../render/reports.ts'
import { runRaceInProcess } from '../support/race.ts'
import { comparisonResult, studyTexts } from './screens/study/texts.ts'
import { basicBroadcast, hints, text, track } from './track.ts'

export const debrief: Debrief = {
  findings: {
    kind: 'measured',
    summary: 'You sent 56 forwards per value.',
    table: { columns: [{ heading: 'nodes' }], rows: [[25]] },
    method: 'No faults.',
    limitation: 'a lost message is never sent again.',
  },
  question: 'Why flood?',
  isComparable: true,
  completesTrack: false,
  next: { number: '1.3', title: 'Implement Peer-to-Peer Gossip with Random Neighbors' },
}

export const debriefedReport: Report = { ...passedReport, debrief }

/** The figures that end an example's table. */
export const comparison = {
  headings: ['messages'],
  earlierDesign: 'Earlier',
  baseline: { task: requireTask(loadTrack(), '1.1', ''), seed: 1, integersOnly: false },
  current: ['2'],
}

/** In-memory services. Tests override the ones they exercise. */
export function fakeServices(
  overrides: Partial<TuiServices> = {},
): TuiServices & { progress: TaskProgressSummary } {
  const progress: TaskProgressSummary = { status: 'started', stars: 0, attempts: 2, hints: [] }
  const ratings = new Map<string, { isKnown: boolean; at: string }>()
  const services: TuiServices & { progress: TaskProgressSummary } = {
    progress,
    track,
    getProgress: (task) =>
      task === basicBroadcast ? { ...progress } : { status: 'new', stars: 0, attempts: 0, hints: [] },
    readTask: () => text,
    measureEarlierDesign: async () => ['1'],
    runTable: async () => ({ program: { kind: 'own', file: '/a.ts' }, run: { kind: 'no-state' } }),
    findCurrentFailure: async () => undefined,
    runProblem: async () => problemRun(),
    calculateFanout: async (query) => calculateFanout(query),
    readHints: () => hints,
    studyTexts: async () => studyTexts,
    readPracticeHistory: () => ({ ratings: new Map(ratings), passedTasks: new Set() }),
    recordRating: ({ id, ...rating }) => ratings.set(id, { ...rating, at: '2026-01-01T00:00:00.000Z' }),
    runGossip: async (gossip) => runGossip(gossip, 1),
    race: async (config) => runRaceInProcess(config),
    getFile: () => passedReport.file,
    isStarted: () => false,
    findStartingPoint: () => undefined,
    startFrom: async () => 'copied',
    hasOutdatedStub: () => false,
    base: '/home/ada',
    grade: gradeAs(passedReport),
    gradeExample: async (_mistake, onEvent) => gradeImmediately(violatedReport, onEvent),
    runComparison: async () => comparisonResult,
    compare: async () => ({ entries: [], comparison: { seed: 1, broadcasts: [], crdts: [], escrow: [] } }),
    recordCode: async () => ({ kind: 'unavailable', reason: 'unsupported-language' }),
    checkNames: async () => undefined,
    revealSolution: () => ({
      own: 'export const mine = 1',
      designs: [
        { name: 'solution', file: 'solution.ts', summary: 'Floods.', source: 'export const ours = 2' },
        { name: 'tree', file: 'tree.js', summary: 'Uses a tree.', source: 'export const other = 3' },
      ],
    }),
    lastResult: () => undefined,
    replayStar: async (report) => ({ report }),
    reproduceRun: async () => undefined,
    isCurrent: async () => true,
    watchRecord: () => () => {},
    recordHint(_task, { id }) {
      progress.hints = [...progress.hints, id]
    },
    watch: () => () => {},
    watchTask: (task, onChange, _onOtherSave, isUrgent) =>
      services.watch(services.getFile(task), onChange, isUrgent),
    chooseLanguage() {},
    editorError: undefined,
    openEditor: async () => false,
    listChallenges: async () => [],
    playground: {
      load: () => Promise.reject(new Error('This test has no playground.')),
      build: async () => ({ error: { message: 'This test has no program.' } }),
      start: () => {
        throw new Error('This test has no program.')
      },
      loadChallenge: () => Promise.reject(new Error('This test has no challenge.')),
      simulate: () => Promise.reject(new Error('This test has no challenge.')),
      recordAttack: () => Promise.reject(new Error('This test has no challenge.')),
      recordWin() {},
      save: async () => ({ file: 'play-1.1-1.plan.json', command: 'replay' }),
    },
    clock: manualClock(),
    ...overrides,
  }
  return services
}

/** The events of a 12-run grading. Any failures occur in the ninth run. */
export function gradeEvents(report: Report, featuredRun: Trace = ringTrace()): GradeEvent[] {
  const checks = report.checks.map(({ id, name, required }) => ({ id, name, required }))
  const failed = report.checks.filter(({ status }) => status === 'failed')
  const runs = 12
  return [
    { kind: 'planned', checks, runs },
    ...Array.from({ length: runs }, (_, index) => ({
      kind: 'run' as const,
      done: index + 1,
      runs,
      outcome:
        index === 8 && failed.some(({ required }) => required) ? ('incorrect' as const) : ('holds' as const),
      failed: index === 8 ? failed : [],
      held: [],
      trace: ringTrace(index + 1),
    })),
    { kind: 'done', report, featuredRun },
  ]
}

export function gradeAs(report: Report): TuiServices['grade'] {
  return async (_task, onEvent) => gradeImmediately(report, onEvent)
}

export function gradeImmediately(report: Report, onEvent: (event: GradeEvent) => void): Report {
  for (const event of gradeEvents(report)) onEvent(event)
  return report
}

export function problemRun(): ProblemRun {
  const failure = {
    ...(failedChecks(violatedReport)[0] as CheckResult),
    id: 'problem',
    message: 'The flood never stops.',
  }
  return {
    program: { kind: 'solution', task: '0.1' },
    file: '/solutions/echo.ts',
    failure,
    trace: ringTrace(),
  }
}

export function ringTrace(seed = 3): Trace {
  return floodTrace(ring(6), [broadcast(100, 'n1', 42)], {
    scenario: 'ring-of-6',
    seed,
    teachesTopology: true,
  })
}

/** A clock that only advances when `advance` is called. */
export function manualClock(): TuiClock & { advance(ms: number): void; readonly timerCount: number } {
  let now = 1000
  let timers: { ms: number; run: () => void; due: number }[] = []
  return {
    now: () => now,
    every(ms, run) {
      const timer = { ms, run, due: now + ms }
      timers.push(timer)
      return () => {
        timers = timers.filter((other) => other !== timer)
      }
    },
    get timerCount() {
      return timers.length
    },
    advance(ms) {
      const until = now + ms
      for (;;) {
        const next = timers.filter(({ due }) => due <= until).sort((a, b) => a.due - b.due)[0]
        if (next === undefined) break
        now = next.due
        next.due += next.ms
        next.run()
      }
      now = until
    },
  }
}
