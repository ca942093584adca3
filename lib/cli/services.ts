import { existsSync, readFileSync } from 'node:fs'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { race } from '../lww/demo.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import { allTasks, type Track } from '../track/load.ts'
import { packageRoot } from '../track/root.ts'
import { solutionFile } from '../track/solutions.ts'
import { loadConcepts } from '../track/study/concepts.ts'
import { loadInterview } from '../track/study/interview.ts'
import { loadKeyMistakes } from '../track/study/key-mistakes.ts'
import { loadPrerequisites } from '../track/study/prerequisites.ts'
import { loadReading } from '../track/study/reading.ts'
import { taskParts } from '../track/task-parts.ts'
import { taskHints } from '../track/task-text.ts'
import type { Services } from '../tui/services.ts'
import { taskOrder } from '../tui/study/state.ts'
import { journalOf } from '../workspace/journal.ts'
import { progressOf } from '../workspace/progress.ts'
import { readProgress } from '../workspace/read-progress.ts'
import { recordHint, recordSolution } from '../workspace/record.ts'
import { requireFolder } from '../workspace/require-folder.ts'
import { fileOf, type Workspace } from '../workspace/workspace.ts'
import type { Context } from './context.ts'
import { findEditor, noEditor, openInEditor } from './editor.ts'
import { defaultSeed, gradeSubmission, recordGrading } from './grading.ts'
import { keptResult, lastRun } from './kept-runs.ts'
import { modelStore } from './lww-stores.ts'
import { openSandbox } from './open-sandbox.ts'
import { ownSubmission } from './submission.ts'
import { watchFromNow as watch } from './watch.ts'

/** What the screens work with, done for real in a learner's workspace. */
export function createServices(context: Context, track: Track, workspace: Workspace): Services {
  const { env, now, date, cwd } = context
  const editor = findEditor(env, process.platform)
  let sandbox: Sandbox | undefined
  return {
    track,
    progressOf(task) {
      const { status, stars, attempts, hintsSeen } = progressOf(readProgress(workspace).progress, task)
      return { status, stars, attempts, hints: hintsSeen }
    },
    prepare() {
      sandbox ??= openSandbox(context)
    },
    textOf: taskParts,
    hintsOf: taskHints,
    async studyTexts() {
      const root = packageRoot()
      const { knownMistakes } = await import('../grade/known-mistakes.ts')
      return {
        interview: loadInterview(root, track),
        mistakes: await knownMistakes(root, allTasks(track), loadKeyMistakes(root, track)),
        concepts: loadConcepts(root, track),
        reading: loadReading(root, track),
        prerequisites: [...loadPrerequisites(root, track), taskOrder(allTasks(track))],
      }
    },
    race(setting) {
      const model = modelStore(track)
      sandbox ??= openSandbox(context)
      return race(setting, { lww: model, vv: model }, sandbox)
    },
    fileOf: (task) => fileOf(workspace, task),
    base: cwd,
    async grade(task, onEvent, signal, smallEnough, again) {
      const submission = ownSubmission(task, workspace)
      sandbox ??= openSandbox(context)
      const stop = () => {
        sandbox?.close()
        sandbox = undefined
      }
      signal.addEventListener('abort', stop, { once: true })
      try {
        const graded = await gradeSubmission(sandbox, submission, context, {
          ...{ seed: defaultSeed, onEvent },
          ...(smallEnough && { smallEnough }),
          ...(again && { again }),
        })
        signal.throwIfAborted()
        // A long run takes a while to save: keys that are waiting come first.
        await nextTurn()
        recordGrading(submission, graded, defaultSeed, context)
        return graded.report
      } finally {
        signal.removeEventListener('abort', stop)
      }
    },
    async explore(task, onProgress, signal) {
      const { exploreSubmission } = await import('./exploring.ts')
      sandbox ??= openSandbox(context)
      return exploreSubmission(
        sandbox,
        ownSubmission(task, workspace),
        { ...context, signal },
        {},
        onProgress,
      )
    },
    lastResult: ({ number }) => keptResult(number, workspace),
    lastRun: () => lastRun(allTasks(track), workspace),
    async isCurrent({ file, programHash }) {
      const { bundleProgram, hashOf } = await import('../sandbox/bundle.ts')
      return hashOf(await bundleProgram(file)) === programHash
    },
    watchRecord: (onChange) => watch(journalOf(workspace), onChange),
    solutionOf(task) {
      const solution = {
        own: readFileSync(fileOf(workspace, task), 'utf8'),
        model: readFileSync(solutionFile(task), 'utf8'),
      }
      recordSolution(workspace, { task: task.number, at: date() })
      return solution
    },
    recordHint(task, level) {
      recordHint(workspace, { task: task.number, at: date(), level })
    },
    watch,
    noEditor: editor === undefined ? noEditor : undefined,
    async openEditor(file, line) {
      requireFolder(workspace)
      const read = () => (existsSync(file) ? readFileSync(file, 'utf8') : '')
      const before = read()
      if (editor !== undefined) await openInEditor(editor, { file, line }, process.platform)
      return read() !== before
    },
    clock: {
      now,
      every(ms, run) {
        const timer = setInterval(run, ms)
        return () => clearInterval(timer)
      },
    },
  }
}
