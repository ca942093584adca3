import { clamp } from 'es-toolkit/math'
import {
  advanceSitting,
  getQuestion,
  getTicks,
  listMissed,
  type Sitting,
  type SittingAction,
} from '../../../course/study/sitting.ts'
import { nameNextStage } from '../../../render/study/interview-text.ts'
import {
  bind,
  bindPair,
  hide,
  type Intent,
  type KeyBinding,
  type Keymap,
  withHelp,
} from '../../kit/keys/keymap.ts'
import { bindNextStep } from '../../kit/keys/next-step.ts'
import { appKeys, back, bindSelection, scrolling, scrollPages } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { protectPlayground } from '../playground/keys.ts'
import { applyAction } from './effects.ts'
import { listSummaryChoices, type PracticeState, practiceSlot, type SummaryChoice } from './state.ts'

export function getPracticeKeymap(practice: PracticeState, state: AppState): Keymap {
  const { sitting } = practice
  // Quitting at once would skip the list of what to revisit, and drop unconfirmed ticks.
  const endsFirst =
    sitting.stage.kind !== 'summary' &&
    listMissed(advanceSitting(sitting, { kind: 'finish' }).sitting).length > 0
  const finish = hide(bind('quit', send(sitting, { kind: 'finish' }), 'Quit this sitting', 'quit'))
  const shared = appKeys.map((binding) => (endsFirst && binding.meaning === 'quit' ? finish : binding))
  return { bindings: [...listStageBindings(practice, state), ...shared] }
}

/** The cursor returns to the top, unless `selected` places it. */
const send = (sitting: Sitting, action: SittingAction, selected = 0): Intent => ({
  kind: `practice-${action.kind}`,
  perform: (store) => applyAction(sitting, action, selected, store),
})

function listStageBindings(practice: PracticeState, state: AppState): KeyBinding[] {
  const { sitting } = practice
  const next = bindNextStep(
    send(sitting, { kind: 'continue' }),
    'Go to the next step',
    nameNextStage(sitting),
  )
  const toggle = send(sitting, { kind: 'toggle-answer' }, practice.selected)
  const bindAnswer = (label: string) =>
    withHelp('Show or hide the answer', bind('answer', toggle, 'Show or hide the model answer', label))
  const finish = bind('back', send(sitting, { kind: 'finish' }), 'End this sitting', 'end')
  const skip = withHelp(
    'Previous or next question',
    bindPair('step', (by) => send(sitting, { kind: 'skip', by }), 'skip'),
  )
  const moves = [skip, ...scrolling]
  switch (sitting.stage.kind) {
    case 'question':
      return [next, bindAnswer('just read'), finish, ...moves]
    case 'key-points': {
      const label = `save ${getTicks(sitting).length} of ${getQuestion(sitting).keyPoints.length}`
      const save = { ...next, label, scrollsFirst: false }
      return [save, ...listChecklistBindings(practice), bindAnswer('full answer'), finish, skip, scrollPages]
    }
    case 'model-answer':
      return [next, bindAnswer('full answer'), finish, ...moves]
    case 'follow-up':
    case 'follow-up-answer':
      return [next, bindAnswer('main answer'), finish, ...moves]
    case 'full-answer':
      return [next, hide(bindAnswer('hide')), { ...back, intent: toggle }, ...moves]
    case 'summary':
      return [...listSummaryBindings(practice, state), back]
  }
}

/** The checklist names these keys itself, because the number of points varies. */
function listChecklistBindings({ sitting, selected }: PracticeState): KeyBinding[] {
  const ticks = getTicks(sitting)
  const count = getQuestion(sitting).keyPoints.length
  function toggle(point: number): Intent {
    if (point >= count) return { kind: 'notice', text: `There is no point ${point + 1}.` }
    const points = ticks.includes(point) ? ticks.filter((other) => other !== point) : [...ticks, point]
    return send(sitting, { kind: 'tick', points }, point)
  }
  return [
    { meaning: 'tick', intent: (key) => toggle(Number(key) - 1) },
    withHelp('Tick the selected point', bind('play', toggle(selected), 'Tick or untick the selected point')),
    bindPair('move', (by) => practiceSlot.set({ selected: clamp(selected + by, 0, count - 1) })),
  ]
}

function listSummaryBindings(practice: PracticeState, state: AppState): KeyBinding[] {
  const choices = listSummaryChoices(practice)
  const choice = choices[practice.selected]
  if (choice === undefined) return []
  const selection = bindSelection((by) =>
    practiceSlot.set({ selected: clamp(practice.selected + by, 0, choices.length - 1) }),
  )
  return [bindChoice(choice, state), ...(choices.length > 1 ? selection : [])]
}

function bindChoice(choice: SummaryChoice, state: AppState): KeyBinding {
  switch (choice.kind) {
    case 'more':
      return bind('open', practiceSlot.set({ sitting: choice.sitting }), 'Start another sitting', 'continue')
    case 'revisit': {
      const { task, spec } = choice.revisit
      const request: Intent = spec
        ? { kind: 'challenge', task, slug: spec.slug }
        : { kind: 'open-task', task }
      return protectPlayground(state, bind('open', request, 'Open the selected task or challenge', 'open'))
    }
  }
}
