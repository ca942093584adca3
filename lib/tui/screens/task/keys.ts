import { getLanguage } from '../../../common/language.ts'
import {
  bind,
  bindAction,
  bindPair,
  hide,
  type IntentSpec,
  type KeyBinding,
  type Keymap,
  unavailable,
  unless,
  withoutKey,
} from '../../kit/keys/keymap.ts'
import { bindNextStep, noNextStep } from '../../kit/keys/next-step.ts'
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
import { bindEdit, bindGrade, bindHint, bindLanguage, bindPage } from './bindings.ts'
import { acceptStartingPoint } from './effects.ts'
import { getAdjacentPage, getOpenAnswer, leadsToResult, type TaskState, taskSlot } from './state.ts'

export function getTaskKeymap(task: TaskState, state: AppState): Keymap {
  const { startingPoint, page } = task
  const turnPage = bindPair(
    'tab',
    (by) => taskSlot.set({ page: getAdjacentPage(page, by) }),
    // On the Problem, Enter already names the next page.
    page === 'Problem' ? 'page' : getAdjacentPage(page, 1).toLowerCase(),
  )
  const startFrom = bindAction(
    startingPoint
      ? { kind: 'start-from', perform: (store) => void acceptStartingPoint(task.task, store) }
      : unavailable("You can copy code only into an unedited task that builds on one you've started."),
    `Start from your code for ${startingPoint?.number ?? 'an earlier task'}`,
    startingPoint && `start from ${startingPoint.number}`,
  )
  const result = unless(
    task.run === undefined && 'No result yet. Save, or press g, to grade your program.',
    bind('open', { kind: 'last-result' }, 'Show the last result', 'result'),
  )
  const edit = bindEdit(task, state)
  const language = bindLanguage(task)
  // The footer offers the choice where a learner starts to write.
  const offersLanguage = page === 'Goal' && task.progress.status === 'new' && getLanguage(task.file) === 'ts'
  const awaitsSave = page === 'Goal' && !leadsToResult(task)
  return {
    instruction: awaitsSave && edit.isUnavailable ? 'Edit the file, and save it.' : undefined,
    bindings: [
      ...(leadsToResult(task) ? [result] : [bindPageStep(task, state), withoutKey(result)]),
      bindPlay(task, state),
      ...(awaitsSave
        ? [{ ...edit, label: 'edit and save' }, startFrom, turnPage]
        : [turnPage, edit, startFrom]),
      back,
      offersLanguage ? language : hide(language),
      bindGrade(task),
      bindHint(task),
      bindTable(task.task),
      bindPlayground(task.task),
      hide(bindChallenge(task.task)),
      ...scrolling,
      ...appKeys,
    ],
  }
}

function bindPageStep(task: TaskState, state: AppState): KeyBinding {
  switch (task.page) {
    case 'Problem':
      return bindPage('Idea')
    case 'Idea': {
      const run = task.text.prediction?.run
      const hasNoRun = run === undefined || (run.kind === 'problem' && task.problem?.kind === 'error')
      if (hasNoRun) return bindPage('Goal')
      return bindNextStep(openPrediction(task, state), 'Play the run that answers the prediction', 'find out')
    }
    case 'Goal':
      return noNextStep
    case 'Details':
      return bindPage('Goal')
  }
}

function bindPlay(task: TaskState, state: AppState): KeyBinding {
  // The Idea ends with its question, which must be on screen before the answer plays.
  if (task.page === 'Idea') return { ...bind('play', openPrediction(task, state), ''), scrollsFirst: true }
  const play = bind('play', openProblem(task, state), 'Play the run that shows the problem', 'play problem')
  return task.page === 'Problem' ? play : hide(play)
}

function openProblem({ task, problem }: TaskState, state: AppState): IntentSpec {
  // The Problem page already says that it's running, and a notice would outlast the wait.
  if (problem?.kind !== 'loaded') return unavailable(problem?.message ?? '')
  const title = `${task.number} The problem`
  const answer = getOpenAnswer(state, { kind: 'problem', task: task.number })
  return () =>
    runSlot.push({
      run: startProblemRun(task.number, problem, !state.isScreenReader),
      title,
      answer,
      nextStep: bindPage(answer ? 'Goal' : 'Idea'),
    })
}

function openPrediction(screen: TaskState, state: AppState): IntentSpec {
  const { task } = screen
  const { prediction } = screen.text
  if (prediction === undefined) return unavailable('This task has no prediction to check.')
  const { run } = prediction
  switch (run.kind) {
    case 'problem':
      return openProblem(screen, state)
    case 'table':
      return { kind: 'open-table', task, isReference: true }
    case 'gossip':
      return { kind: 'open-gossip', nodes: run.nodes, fanout: run.fanout, loss: run.loss }
    case 'comparison':
      return { kind: 'open-comparison', slug: run.slug }
  }
}
