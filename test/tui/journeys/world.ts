import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createServices } from '../../../lib/cli/tui-services/services.ts'
import { defaultSeed } from '../../../lib/course/track/default-seed.ts'
import { allTasks, type Track } from '../../../lib/course/track/load.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { journalPath } from '../../../lib/course/workspace/journal.ts'
import { getWorkspaceSubmission } from '../../../lib/course/workspace/submission.ts'
import { taskFilePath } from '../../../lib/course/workspace/workspace.ts'
import type { GradeEvent } from '../../../lib/report/grade-event.ts'
import { type GradingTrigger, recordGrading } from '../../../lib/submission/record-grading.ts'
import type { LeaveRequest } from '../../../lib/tui/app/input.ts'
import { createSession } from '../../../lib/tui/app/session.ts'
import type { TuiServices } from '../../../lib/tui/kit/store/services.ts'
import { createCapturingContext } from '../../cli/harness/context.ts'
import { createDirWithWorkspace, track as fullTrack, programPath } from '../../cli/workbench.ts'
import { manualClock } from '../fakes.ts'
import { flushPromises } from '../start-session.ts'

/** Both have challenges, and the first one's debrief leads to the second. */
const buggyPrograms: Record<string, string> = {
  '1.1': 'mistakes/never-forwards.ts',
  '1.2': 'mistakes/inconsistent-trees.ts',
}

const track: Track = {
  ...fullTrack,
  tasks: fullTrack.tasks.filter(({ number }) => number in buggyPrograms),
  optional: [],
}

export type SavedProgram = 'correct' | 'buggy' | 'half-typed'

export type World = Awaited<ReturnType<Awaited<ReturnType<typeof createWorlds>>['open']>>

/**
 * Opens sessions on the real services and a real workspace. Slow results are computed once and then reused, and a
 * grading waits for `finishGrading`, so that a test decides which keys come before its result.
 */
export async function createWorlds() {
  const cwd = await createDirWithWorkspace()
  const workspace = { folder: path.join(cwd, 'gossip-workspace') }
  const cleanUps: (() => void)[] = []
  const { context } = createCapturingContext(cwd, { EDITOR: 'true' }, (cleanUp) => cleanUps.push(cleanUp))
  const real = createServices(context, fullTrack, workspace)
  const never = new AbortController().signal
  const pending = new Set<Promise<unknown>>()
  const results = new Map<string, Promise<unknown>>()

  function watchWork<Result>(work: Promise<Result>): Promise<Result> {
    const settled: Promise<unknown> = work.catch(() => {}).then(() => pending.delete(settled))
    pending.add(settled)
    return work
  }
  function once<Result>(key: unknown[], compute: () => Promise<Result>): Promise<Result> {
    const text = JSON.stringify(key)
    if (!results.has(text)) results.set(text, compute())
    return watchWork(results.get(text) as Promise<Result>)
  }
  async function settle(): Promise<void> {
    do {
      await Promise.all(pending)
      await flushPromises()
    } while (pending.size > 0)
  }
  const readProgram = (task: Task) => readFileSync(taskFilePath(workspace, task), 'utf8')
  function writeProgram(task: Task, program: SavedProgram): void {
    const file = taskFilePath(workspace, task)
    if (program === 'half-typed') writeFileSync(file, `// ${task.number}\nexport default function (`)
    else
      copyFileSync(
        program === 'correct'
          ? solutionFile(task)
          : programPath(task.number, buggyPrograms[task.number] ?? ''),
        file,
      )
  }
  const recordEvents = (key: unknown[], grade: (onEvent: (event: GradeEvent) => void) => Promise<unknown>) =>
    once(key, async () => {
      const events: GradeEvent[] = []
      await grade((event) => events.push(event))
      return events
    })
  const trackRuns = ({ runTo, close }: ReturnType<typeof real.playground.start>) => ({
    runTo: (plan: Parameters<typeof runTo>[0]) => watchWork(runTo(plan)),
    close,
  })

  const programHashes = new Map<string, string>()
  // Real gradings record their attempts, so they run before any session can see the journal.
  for (const task of allTasks(track))
    for (const program of ['half-typed', 'buggy', 'correct'] as const) {
      writeProgram(task, program)
      await recordEvents([readProgram(task)], async (onEvent) =>
        programHashes.set(readProgram(task), (await real.grade(task, onEvent, never)).programHash),
      )
    }

  async function open() {
    rmSync(journalPath(workspace), { force: true })
    rmSync(path.join(workspace.folder, '.workbench', 'runs'), { force: true, recursive: true })
    for (const task of allTasks(track)) writeProgram(task, 'correct')
    const clock = manualClock()
    const watchers = new Map<() => void, string>()
    const leaveRequests: LeaveRequest[] = []
    /** An example has no task. */
    let gradings: { task: Task | undefined; trigger: GradingTrigger; signal: AbortSignal; finish(): void }[] =
      []
    let gradingCount = 0

    async function replay(
      events: Promise<GradeEvent[]>,
      task: Task | undefined,
      onEvent: (event: GradeEvent) => void,
      signal: AbortSignal,
      trigger: GradingTrigger = 'request',
    ) {
      gradingCount++
      const released = new Promise<void>((finish) => {
        gradings.push({ task, trigger, signal, finish })
        signal.addEventListener('abort', () => finish())
      })
      const all = await events
      const early = all.slice(0, -1).slice(0, 3)
      for (const event of early) onEvent(event)
      await released
      signal.throwIfAborted()
      for (const event of all.slice(early.length)) onEvent(event)
      const done = all.at(-1)
      if (done?.kind !== 'done') throw new Error('The recorded grading has no result.')
      return done
    }
    const waitForAbort = (signal: AbortSignal) =>
      new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))

    const services: TuiServices = {
      ...real,
      track,
      clock,
      async grade(task, onEvent, signal, _shrinkSignal, _rerunPlan, trigger = 'request') {
        const events = recordEvents([readProgram(task)], (emit) => real.grade(task, emit, never))
        const { report } = await replay(events, task, onEvent, signal, trigger)
        recordGrading(
          getWorkspaceSubmission(task, workspace),
          { report, failures: [] },
          defaultSeed,
          context,
          trigger,
        )
        return report
      },
      async gradeExample(mistake, onEvent, signal) {
        const events = recordEvents([mistake.program], (emit) =>
          real.gradeExample(mistake, emit, never, never),
        )
        return (await replay(events, undefined, onEvent, signal)).report
      },
      runProblem: (task) => once(['problem', task.number], () => real.runProblem(task)),
      measureEarlierDesign: (baseline) =>
        once(['earlier', baseline.task.number], () => real.measureEarlierDesign(baseline, never)),
      runTable: (request) =>
        once(['table', request.isReference, readProgram(request.task)], () => real.runTable(request, never)),
      findCurrentFailure: (...args) => watchWork(real.findCurrentFailure(...args)),
      studyTexts: () => once(['study'], real.studyTexts),
      race: (config) => once([config], () => real.race(config)),
      recordCode: (file, trace, limit, task) =>
        once([readFileSync(file, 'utf8'), trace.plan, limit], () =>
          real.recordCode(file, trace, limit, task),
        ),
      isCurrent: (result) =>
        once(['current', readFileSync(result.report.file, 'utf8'), result.report.programHash], () =>
          real.isCurrent(result),
        ),
      replayStar: (report, star) =>
        once(['star', readFileSync(report.file, 'utf8'), star.id], () => real.replayStar(report, star)),
      reproduceRun: (result) => watchWork(real.reproduceRun(result)),
      // These take many seconds, so a learner in a hurry leaves before they finish.
      runComparison: (_comparison, signal) => waitForAbort(signal),
      compare: waitForAbort,
      listChallenges: async () =>
        (await once(['challenges'], real.listChallenges)).filter(({ task }) => task.number in buggyPrograms),
      watchRecord: () => () => {},
      watch(file, onChange) {
        watchers.set(onChange, file)
        return () => void watchers.delete(onChange)
      },
      watchTask(task, onChange) {
        watchers.set(onChange, real.getFile(task))
        return () => void watchers.delete(onChange)
      },
      // Go is too slow for thousands of journeys, and go.slow.test.ts covers it.
      chooseLanguage() {},
      playground: {
        ...real.playground,
        load: (...args) => watchWork(real.playground.load(...args)),
        save: (plan) => watchWork(real.playground.save(plan)),
        simulate: (bundle, plan) => watchWork(real.playground.simulate(bundle, plan)),
        recordAttack: (bundle, trace) =>
          once([bundle.code, trace.plan], () => real.playground.recordAttack(bundle, trace)),
        start: (bundle) => trackRuns(real.playground.start(bundle)),
        build: (file) =>
          watchWork(
            real.playground
              .build(file)
              .then((built) => ('run' in built ? { run: trackRuns(built.run) } : built)),
          ),
        loadChallenge: (task, { slug }) =>
          once([task.number, slug], () =>
            real.playground.loadChallenge(task, { slug, isReference: true, signal: never }),
          ),
      },
    }
    const session = createSession(services, {
      size: { columns: 80, rows: 24 },
      isScreenReader: false,
      onLeave: (request) => leaveRequests.push(request),
    })
    const getGrading = () => gradings.findLast(({ signal }) => !signal.aborted)
    return {
      session,
      clock,
      leaveRequests,
      settle,
      getProgress: real.getProgress,
      readPracticeHistory: real.readPracticeHistory,
      /** The key points that the test has ticked in this sitting, and the ratings that it expects, by question. */
      practice: { ticks: new Map<string, Set<string>>(), ratings: new Map<string, boolean>() },
      tasks: allTasks(track),
      getGrading,
      /** The task whose own program is being graded. */
      getGradedTask: () => gradings.findLast(({ task, signal }) => task && !signal.aborted)?.task,
      getProgramHash: (task: Task) => programHashes.get(readProgram(task)),
      getSavedHash: (task: Task) => real.lastResult(task)?.report.programHash,
      countGradings: () => gradingCount,
      async finishGrading() {
        for (const { finish } of gradings) finish()
        gradings = []
        await settle()
      },
      /** Saves a program from an editor in another window. */
      async save(task: Task, program: SavedProgram) {
        writeProgram(task, program)
        for (const [onChange, file] of [...watchers]) if (file === taskFilePath(workspace, task)) onChange()
        await settle()
      },
      countWatchers: () => watchers.size,
    }
  }

  return {
    open,
    close() {
      for (const cleanUp of cleanUps) cleanUp()
    },
  }
}
