import { existsSync, readFileSync } from 'node:fs'
import { getLanguage, type Language } from '../../common/language.ts'
import { loadConcepts } from '../../course/study/concepts.ts'
import { loadInterviewQuestions } from '../../course/study/interview.ts'
import { loadKeyMistakes } from '../../course/study/key-mistakes.ts'
import { loadPrerequisites } from '../../course/study/prerequisites.ts'
import { loadReadingList } from '../../course/study/reading.ts'
import { defaultSeed } from '../../course/track/default-seed.ts'
import { allTasks, loadTrack, type Track } from '../../course/track/load.ts'
import { requireTask } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { readDesigns } from '../../course/track/solutions.ts'
import { listStubVersions } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { readTaskSections } from '../../course/track/task-sections.ts'
import { readTaskHints } from '../../course/track/task-text.ts'
import { chooseLanguage } from '../../course/workspace/choose-language.ts'
import { hasOutdatedStub } from '../../course/workspace/create.ts'
import { findProgramFile, findTaskLanguage, isTaskStarted } from '../../course/workspace/current-program.ts'
import { findEditor, noEditorMessage, openInEditor } from '../../course/workspace/editor.ts'
import { appendEntry, journalPath } from '../../course/workspace/journal.ts'
import { summarizeProgress } from '../../course/workspace/learner.ts'
import { getTaskProgress, readPracticeHistory, readProgress } from '../../course/workspace/progress.ts'
import { findStartingPoint } from '../../course/workspace/reset.ts'
import { getWorkspaceSubmission } from '../../course/workspace/submission.ts'
import { startWatching, watchTask } from '../../course/workspace/watch.ts'
import { assertWorkspaceExists, taskFilePath, type Workspace } from '../../course/workspace/workspace.ts'
import { loadComparisons } from '../../demos/compare/load.ts'
import { calculateInWorker } from '../../demos/fanout/calculate-in-worker.ts'
import { runGossip } from '../../demos/fanout/gossip-run.ts'
import { runRace } from '../../demos/lww/demo.ts'
import { getReferenceStore } from '../../demos/lww/stores.ts'
import type { Sandbox } from '../../runtime/sandbox/sandbox.ts'
import { gradeSubmission } from '../../submission/grade-submission.ts'
import {
  findCurrentFailure,
  isCurrentResult,
  loadLastResult,
  loadSavedRun,
  reproduceRun,
} from '../../submission/load-runs.ts'
import { recordGrading, tryToRecord } from '../../submission/record-grading.ts'
import type { TuiServices } from '../../tui/kit/store/services.ts'
import type { CliContext } from '../process/context.ts'
import { openSandbox } from '../programs/open-sandbox.ts'
import { pauseForInput, waitUntilQuiet } from './pause.ts'
import { createPlaygroundServices } from './playground.ts'

type ServiceScope = { context: CliContext; track: Track; workspace: Workspace; getSandbox(): Sandbox }

/** Connects the terminal UI to the workspace, the sandbox and the editor. */
export function createServices(
  context: CliContext,
  track: Track,
  workspace: Workspace,
  openedSandbox?: Sandbox,
): TuiServices {
  const { env, now, date, cwd } = context
  const editor = findEditor(env, process.platform)
  let sandbox = openedSandbox
  const getSandbox = () => {
    sandbox ??= openSandbox(context)
    return sandbox
  }
  const scope = { context, track, workspace, getSandbox }
  return {
    track,
    getProgress(task) {
      const progress = readProgress(workspace)
      const { attempts, hintsSeen } = getTaskProgress(progress, task)
      return { ...summarizeProgress({ workspace, progress }, task), attempts, hints: hintsSeen }
    },
    readTask: (task) => readTaskSections(task, findTaskLanguage(workspace, task)),
    runProblem: async (task) => {
      const runner = getSandbox()
      return (await import('../programs/load-problem.ts')).loadProblem(task, workspace, runner)
    },
    async runTable(request, signal) {
      // A save also starts a grading, which takes far longer than the example.
      const runner = getSandbox().reserve(signal, { isUrgent: true })
      const { findTaskWithTable, loadTable } = await import('../programs/load-table.ts')
      const nearestTask = await findTaskWithTable(request.task)
      return nearestTask === request.task ? loadTable(request, runner) : { nearestTask }
    },
    async measureEarlierDesign(baseline, signal) {
      const runner = getSandbox().reserve(signal, { isUrgent: true })
      return (await import('../../demos/table-run.ts')).measureEarlierDesign(baseline, runner)
    },
    readHints: (task) => readTaskHints(task, findTaskLanguage(workspace, task)),
    getFile: (task) => findProgramFile(workspace, task),
    chooseLanguage: (task, language) => void chooseLanguage(workspace, task, language, date()),
    isStarted: (task) => isTaskStarted(workspace, task),
    findStartingPoint: (task) => findStartingPoint(workspace, task, allTasks(track)),
    hasOutdatedStub: (task) => hasOutdatedStub(workspace, task),
    async startFrom(task, from) {
      const { startTaskFrom } = await import('../../submission/start-from/start-from.ts')
      return (await startTaskFrom(workspace, from, task, date())).program.kind
    },
    base: cwd,
    watchRecord: (onChange) => startWatching(journalPath(workspace), onChange, () => false),
    revealSolution(task) {
      const solution = {
        own: readFileSync(findProgramFile(workspace, task), 'utf8'),
        designs: readDesigns(task, findTaskLanguage(workspace, task)),
      }
      appendEntry(workspace, { kind: 'solution', task: task.number, at: date() })
      return solution
    },
    recordHint(task, { level, id }) {
      appendEntry(workspace, { kind: 'hint', task: task.number, at: date(), level, id })
    },
    watch: startWatching,
    watchTask(task, onChange, onOtherSave, isUrgent) {
      const handleOtherSave = (file: string) => {
        const language = findTaskLanguage(workspace, task) === 'go' ? 'ts' : 'go'
        onOtherSave({ file, isLanguageSwitch: file === taskFilePath(workspace, task, language) })
      }
      return watchTask(workspace, task, onChange, handleOtherSave, isUrgent)
    },
    editorError: editor === undefined ? noEditorMessage : undefined,
    async openEditor(file, line) {
      assertWorkspaceExists(workspace)
      const read = () => (existsSync(file) ? readFileSync(file, 'utf8') : '')
      const before = read()
      if (editor !== undefined) await openInEditor(editor, { file, line }, process.platform)
      return read() !== before
    },
    ...createGradingServices(scope),
    ...createStudyServices(scope),
    listChallenges: async () => (await import('../../playground/challenges/list.ts')).listChallenges(track),
    playground: createPlaygroundServices(workspace, cwd, getSandbox),
    clock: {
      now,
      every(ms, run) {
        const timer = setInterval(run, ms)
        return () => clearInterval(timer)
      },
    },
  }
}

/** For a command that opens one screen. It needs no workspace, and doesn't follow the learner's progress. */
export function createScreenServices(
  context: CliContext,
  workspace?: Workspace,
  sandbox?: Sandbox,
): TuiServices {
  const services = createServices(context, loadTrack(), workspace ?? { folder: context.cwd }, sandbox)
  return { ...services, watchRecord: () => () => {} }
}

function createGradingServices({ context, track, workspace, getSandbox }: ServiceScope) {
  return {
    async grade(task, onEvent, signal, shrinkSignal, rerunPlan, trigger = 'request') {
      const runner = getSandbox().reserve(signal)
      const submission = getWorkspaceSubmission(task, workspace)
      const result = await gradeSubmission(runner, submission, context, {
        seed: defaultSeed,
        onEvent,
        pause: pauseForInput,
        keepPass: {
          signal,
          save: (passed) => void tryToRecord(submission, passed, defaultSeed, context, trigger),
        },
        ...(shrinkSignal && { shrinkSignal }),
        ...(rerunPlan && { rerunPlan }),
      })
      signal.throwIfAborted()
      recordGrading(submission, result, defaultSeed, context, trigger)
      return result.report
    },
    async gradeExample({ task, program }, onEvent, signal, shrinkSignal) {
      const runner = getSandbox().reserve(signal)
      const options = { seed: defaultSeed, onEvent, shrinkSignal }
      return (await gradeSubmission(runner, { task, file: program }, context, options)).report
    },
    async recordCode(file, trace, limit, number) {
      const { bundleProgram } = await import('../../runtime/kinds/bundle.ts')
      const { recordCode } = await import('../../runtime/sandbox/record-code.ts')
      const bundled = await bundleProgram(file)
      // The program did build when it produced the trace.
      if (bundled.kind !== 'built') return { kind: 'unavailable', reason: 'program-changed' }
      // Finding the line of each write makes a long recording noticeably slower.
      const auditsWrites = Math.min(limit?.maxEvents ?? Infinity, trace.events.length) <= 50_000
      const stubs = allTasks(track)
        .filter((task) => task.number === number)
        .flatMap((task) => listStubVersions(task, getLanguage(file)))
      return recordCode(getSandbox(), bundled.bundle, trace, { auditsWrites, ...limit, stubs })
    },
    checkNames: async (program, signal) =>
      (await import('../../submission/compiler/check-names.ts')).checkNames(program, signal),
    lastResult: ({ number }) => loadLastResult(requireTask(track, number, context.cwd), workspace),
    reproduceRun: async (result) => (await reproduceRun(getSandbox(), result))?.featuredRun,
    async replayStar({ task: number, file }, { id: star, scenario = '', seed = 0, replay: id = '' }) {
      const { replay } = await import('../../grading/grade/replay.ts')
      const { loadGrader } = await import('../../rules/grader/load-grader.ts')
      const task = requireTask(track, number, context.cwd)
      const grader = await loadGrader(findPackageRoot(), task)
      const options = { task, grader, file, seed, star, sandbox: getSandbox(), now: context.now }
      // The scenario may have changed since the result was saved. An example's runs aren't saved.
      const isOwn = file === findProgramFile(workspace, task)
      const saved = isOwn ? loadSavedRun({ task, file, workspace }, id, context) : undefined
      return replay(options, { task: number, scenario, seed }, saved?.plan)
    },
    isCurrent: isCurrentResult,
    findCurrentFailure: (task, file) => findCurrentFailure(task, file, workspace),
  } satisfies Partial<TuiServices>
}

function createStudyServices({ context, track, workspace, getSandbox }: ServiceScope) {
  return {
    async studyTexts() {
      const root = findPackageRoot()
      const { loadKnownMistakes } = await import('../../rules/grader/known-mistakes.ts')
      const findLanguage = (task: Task): Language => findTaskLanguage(workspace, task)
      return {
        interview: loadInterviewQuestions(root, track),
        mistakes: await loadKnownMistakes(root, allTasks(track), loadKeyMistakes(root, track), findLanguage),
        concepts: loadConcepts(root, track),
        comparisons: await loadComparisons(root),
        reading: loadReadingList(root, track),
        prerequisites: [...loadPrerequisites(root, track, findLanguage), { order: allTasks(track) }],
      }
    },
    readPracticeHistory: () => readPracticeHistory(workspace),
    recordRating: (rating) => appendEntry(workspace, { kind: 'rating', ...rating, at: context.date() }),
    async runGossip(gossip) {
      // The run blocks this thread. The loading screen has to be drawn first, and must get the keys pressed meanwhile.
      await waitUntilQuiet()
      const run = runGossip(gossip, defaultSeed)
      await waitUntilQuiet()
      return run
    },
    race(config) {
      const reference = getReferenceStore(track)
      return runRace(config, { lww: reference, vv: reference }, getSandbox())
    },
    calculateFanout: calculateInWorker,
    async runComparison(comparison, signal, onProgress) {
      const runner = getSandbox().reserve(signal)
      const { runComparison } = await import('../../demos/compare/compare.ts')
      return runComparison({
        comparison,
        root: findPackageRoot(),
        seed: defaultSeed,
        sandbox: runner,
        onProgress,
      })
    },
    async compare(signal, onProgress) {
      const runner = getSandbox().reserve(signal)
      const { loadEnding } = await import('../programs/load-ending.ts')
      return loadEnding(workspace, runner, { onProgress })
    },
  } satisfies Partial<TuiServices>
}
