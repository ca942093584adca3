import { solutionFile } from '../../../course/track/solutions.ts'
import {
  bind,
  bindAction,
  bindPair,
  hide,
  type IntentSpec,
  type Keymap,
  unavailable,
  unless,
} from '../../kit/keys/keymap.ts'
import {
  appKeys,
  back,
  bindChallenge,
  bindPlayground,
  bindTable,
  scrolling,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { startProblemRun } from '../run/reduce.ts'
import { runSlot } from '../run/slot.ts'
import { bindEdit, bindGrade, bindHint } from './bindings.ts'
import { acceptStartingPoint } from './effects.ts'
import { getAdjacentPage, type TaskState, taskSlot } from './state.ts'

export function getTaskKeymap(task: TaskState, state: AppState): Keymap {
  const { startingPoint, page } = task
  const turnPage = bindPair(
    'tab',
    (by) => taskSlot.set({ page: getAdjacentPage(page, by) }),
    getAdjacentPage(page, 1).toLowerCase(),
  )
  const play =
    page === 'Idea'
      ? bind('play', openPrediction(task, state), 'Play the run that answers the prediction', 'find out')
      : bind('play', openProblem(task, state), 'Play the run that shows the problem', 'play problem')
  const startFrom = bindAction(
    startingPoint
      ? { kind: 'start-from', perform: (store) => acceptStartingPoint(task.task, store) }
      : unavailable("You can copy code only into an unedited task that builds on one you've started."),
    `Start from your code for ${startingPoint?.number ?? 'an earlier task'}`,
    startingPoint && `start from ${startingPoint.number}`,
  )
  const result = unless(
    task.run === undefined && 'No result yet. Save, or press g, to grade your program.',
    bind('open', { kind: 'last-result' }, 'Show the last result', 'result'),
  )
  return {
    bindings: [
      turnPage,
      page === 'Problem' || page === 'Idea' ? play : hide(play),
      bindEdit(task, state),
      startFrom,
      bindGrade(task),
      result,
      bindTable(task.task),
      bindHint(task),
      back,
      bindPlayground(task.task),
      hide(bindChallenge(task.task)),
      ...scrolling,
      ...appKeys,
    ],
  }
}

function openProblem({ task, problem }: TaskState, { isScreenReader }: AppState): IntentSpec {
  // The Problem page already says that it's running, and a notice would outlast the wait.
  if (problem?.kind !== 'loaded') return unavailable(problem?.message ?? '')
  const title = `${task.number} The problem`
  return () => runSlot.push({ run: startProblemRun(task.number, problem, !isScreenReader), title })
}

function openPrediction(screen: TaskState, state: AppState): IntentSpec {
  const { task } = screen
  const { prediction } = screen.text
  if (prediction === undefined) return unavailable('This task has no prediction to check.')
  switch (prediction.kind) {
    case 'problem':
      return openProblem(screen, state)
    case 'table':
      return { kind: 'open-table', task, isReference: true }
    case 'gossip':
      return { kind: 'open-gossip', nodes: prediction.nodes, fanout: prediction.fanout, loss: 0 }
    case 'comparison':
      return { kind: 'open-comparison', slug: prediction.slug }
    case 'grading':
      return {
        kind: 'example',
        example: { task, title: 'Our solution', program: solutionFile(task), isSolution: true },
      }
  }
}
