import { localizeCommands } from '../../../course/launcher.ts'
import { orderForPractice } from '../../../course/study/practice-order.ts'
import { type EditableText, emptyText } from '../../kit/keys/edit-text.ts'
import { bind, bindPair, type Intent, type KeyBinding, type Keymap, unless } from '../../kit/keys/keymap.ts'
import { addNextStep, noNextStep } from '../../kit/keys/next-step.ts'
import {
  appKeys,
  back,
  bindChallenge,
  bindSelection,
  bindTextField,
  scrolling,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindEnding } from '../ending/keys.ts'
import { protectPlayground } from '../playground/keys.ts'
import { bindPage } from '../task/bindings.ts'
import { getOpenAnswer } from '../task/state.ts'
import { listTrackEntries, trackSlot } from '../track/state.ts'
import { isComparison, isQuestion, ownComparison } from './items.ts'
import { getOpenItem, getSelectedMistake, getStudyList, type StudyState, studySlot } from './state.ts'

const { send } = studySlot

const openLabels: Record<string, string> = { interview: 'practice', comparisons: 'measure' }

const switchTab = bindPair('tab', (by) => send({ kind: 'study-tab', by }), 'section')

const closeReader: KeyBinding = { ...back, intent: send({ kind: 'study-focus', focus: 'list' }) }
const clearSearch = bind(
  'back',
  send({ kind: 'study-search', query: emptyText, focus: 'list' }),
  'Clear the search',
  'clear',
)

const common: KeyBinding[] = [
  bind(
    'search',
    send({ kind: 'study-search', query: emptyText, focus: 'search' }),
    'Search the list',
    'search',
  ),
  ...appKeys,
]

/** A standalone run or playground may have no workspace to read or record progress in. */
const requireCourse = (state: AppState, binding: KeyBinding) =>
  unless(
    !trackSlot.find(state) && localizeCommands('This needs the course. Open it with `npx workbench start`.'),
    binding,
  )

function bindOpen(study: StudyState, state: AppState): KeyBinding {
  const { items, index } = getStudyList(study)
  if (items[index] === ownComparison) return requireCourse(state, bindEnding(listTrackEntries(state)))
  const open = (intent: Intent) =>
    bind('open', intent, 'Open the selected item', openLabels[study.tab] ?? 'read')
  const item = items[index]
  if (item && isQuestion(item)) {
    const others = orderForPractice(items.toSpliced(index, 1).filter(isQuestion), study.history)
    return requireCourse(state, open({ kind: 'practice', questions: [item, ...others] }))
  }
  return unless(
    items.length === 0 && 'Nothing is selected.',
    open(send({ kind: 'study-focus', focus: 'reader' })),
  )
}

export function getStudyKeymap(study: StudyState, state: AppState): Keymap {
  const { items, index } = getStudyList(study)
  const open = bindOpen(study, state)
  if (study.focus === 'search') return getSearchKeymap(study.query, open)
  const mistake = getSelectedMistake(study)
  const challenge = mistake?.hasChallenge
    ? [
        requireCourse(
          state,
          protectPlayground(state, {
            ...bindChallenge(mistake.task, mistake.slug),
            label: 'break it yourself',
          }),
        ),
      ]
    : []
  if (study.focus === 'reader') {
    const watch = mistake
      ? [
          bind(
            'open',
            { kind: 'example', example: mistake },
            'Watch a program that makes this mistake',
            'watch it fail',
          ),
        ]
      : []
    const browse = unless(
      items.length <= 1 && 'This list has no other item.',
      bindPair('step', (by) => send({ kind: 'study-select', by }), 'next'),
    )
    const close = study.isOpenedDirectly ? back : closeReader
    const measure = items[index] === ownComparison ? [open] : []
    const bindings = [...measure, ...watch, ...challenge, browse, close, switchTab, ...common, ...scrolling]
    return addNextStep({ bindings }, findNextStep(study, state))
  }
  const close = study.query.text ? clearSearch : back
  return {
    bindings: [
      open,
      ...challenge,
      switchTab,
      close,
      ...common,
      ...bindSelection((by) => send({ kind: 'study-select', by })),
    ],
  }
}

/** Only a prediction's comparison has a next step. */
function findNextStep(study: StudyState, state: AppState): KeyBinding | undefined {
  const item = getOpenItem(study)
  if (!study.isOpenedDirectly || !item || !isComparison(item)) return undefined
  if (!getOpenAnswer(state, { kind: 'comparison', slug: item.slug })) return undefined
  const isRunning = study.measurement === undefined || study.measurement.kind === 'running'
  return isRunning ? noNextStep : bindPage('Goal')
}

function getSearchKeymap(query: EditableText, open: KeyBinding): Keymap {
  const search = (edited: EditableText): Intent =>
    send({ kind: 'study-search', query: edited, focus: 'search' })
  const selection = bindSelection((by) => send({ kind: 'study-select', by }))
  return bindTextField(query, search, [open, switchTab, clearSearch, ...selection])
}
