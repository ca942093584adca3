import { listItems } from '../../../render/viewer/viewer-actions.ts'
import { type EditableText, editText } from '../../kit/keys/edit-text.ts'
import {
  bind,
  bindAction,
  bindPair,
  hide,
  type Intent,
  type KeyBinding,
  type Keymap,
  unavailable,
  unless,
  withoutKey,
} from '../../kit/keys/keymap.ts'
import {
  appKeys,
  back,
  bindPlayback,
  bindSelection,
  bindTextField,
  scrollPages,
  scrollRows,
} from '../../kit/keys/shared-bindings.ts'
import { listWhyKeys, listZoomedKeys } from '../../kit/panes/why.tsx'
import { type AppState, uncover } from '../../kit/store/state.ts'
import { resultSlot } from '../result/state.ts'
import { bindNextTask } from '../task/bindings.ts'
import { taskSlot } from '../task/state.ts'
import { listChallengeBindings, restrictToChallenge } from './challenge-keys.ts'
import { confirmDiscard, getPickerContent, toIntent } from './choices.ts'
import { requestSave } from './effects.ts'
import { type ListPicker, type Picker, parseRequest, type RequestEditor } from './picker.ts'
import { getFaults, playSlot } from './reduce.ts'
import {
  getClock,
  getErrorLine,
  getSelectedNode,
  getVerdict,
  isAtAbnormalEnd,
  type PlayState,
} from './state.ts'

const { send } = playSlot

const openPicker = (picker: Picker | undefined): Intent => send({ kind: 'play-picker', picker })
const cancel = bind('back', openPicker(undefined), 'Close this list', 'cancel')

/** For a binding that would close a playground below its screen, and so discard the learner's moves. */
export const protectPlayground = (state: AppState, binding: KeyBinding) =>
  unless(playSlot.find(state) && 'Go back and leave the open playground or challenge first.', binding)

export function getPlayKeymap(play: PlayState, state: AppState): Keymap {
  const { picker } = play
  if (picker?.kind === 'editor') return getEditorKeymap(picker)
  if (picker) return getPickerKeymap(play, picker)
  const hasWon = getVerdict(play)?.kind === 'won'
  const isStandalone = state.stack.length === 1
  const graded = !isStandalone && resultSlot.isOnTop(uncover(state)) && taskSlot.find(state)
  const nextValue = bind(
    'nextValue',
    send({ kind: 'play-value', by: 1 }),
    'Follow the next value or key, or member in a chart',
    !play.challenge && play.viewer && listItems(play.viewer).length > 1 ? 'follow' : undefined,
  )
  const why = play.tab === 'Why' ? play.challenge?.result?.why : undefined
  if (why?.isZoomed) return { bindings: [...listZoomedKeys(send), ...appKeys] }
  const bindings = [
    ...(why ? listWhyKeys(why, send) : []),
    ...listUpperBindings(state, play)
      .filter(({ meaning }) => !why || meaning !== 'move')
      .map((binding): KeyBinding => (hasWon ? hide(binding) : { place: 'above-footer', ...binding })),
    ...(hasWon && graded ? [bindNextTask(graded, state)] : []),
    ...(hasWon ? listChallengeBindings(state, play) : []),
    ...listClockBindings(state, play).map((binding) => (hasWon ? hide(binding) : binding)),
    bindPair('tab', (by) => send({ kind: 'play-tab', by }), 'view'),
    ...(isStandalone ? [] : [confirmDiscard(play, 'Leave', back)]),
    ...listPlanBindings(state, play),
    play.challenge ? withoutKey(nextValue) : { ...nextValue, place: 'above-footer' as const },
    scrollPages,
    ...appKeys,
  ]
  return { bindings }
}

/** The bindings of the row above the footer, which is on screen until a challenge is won. */
function listUpperBindings(state: AppState, play: PlayState): KeyBinding[] {
  const { challenge, tab } = play
  if (challenge === undefined) return listClusterBindings(state, play)
  const own = getVerdict(play)?.kind === 'won' ? [] : listChallengeBindings(state, play)
  if (tab === 'Program') return [{ ...scrollRows, label: 'scroll' }, ...own]
  return [...restrictToChallenge(listClusterBindings(state, play), play, challenge), ...own]
}

function listClusterBindings({ isScreenReader }: AppState, play: PlayState): KeyBinding[] {
  const node = getSelectedNode(play)
  const { nodeStates, partitions } = getFaults(play)
  const withPeers = (binding: KeyBinding) =>
    unless(play.plan.nodes.length === 1 && 'This cluster has only one node.', binding)
  const isCrashed = nodeStates[node] === 'crashed'
  const isPaused = nodeStates[node] === 'paused'
  const partition = withPeers(
    bind(
      'partition',
      openPicker({ kind: 'partition', index: 0, side: [node] }),
      'Partition the network',
      'partition',
    ),
  )
  const heal = bind('partition', toIntent({ kind: 'heal' }), 'Heal all partitions and cut links', 'heal')
  return [
    withPeers(
      bindPair(
        'move',
        (by) => send({ kind: 'play-node', by }),
        isScreenReader ? `select a node (now ${node})` : node,
      ),
    ),
    bind('open', openPicker({ kind: 'request', index: 0 }), `Send a request to ${node}`, 'request'),
    bind(
      'traffic',
      send({ kind: 'play-traffic' }),
      `Turn steady traffic ${play.hasTraffic ? 'off' : 'on'}`,
      'traffic',
    ),
    ...(partitions.length > 0 ? [heal, withoutKey(partition)] : [partition]),
    bind(
      'crash',
      toIntent({ kind: isCrashed ? 'restart' : 'crash', node }),
      `${isCrashed ? 'Restart' : 'Crash'} ${node}`,
      isCrashed ? 'restart' : 'crash',
    ),
    withPeers(bindAction(openPicker({ kind: 'link', index: 0 }), `Cut a link of ${node}, one way or both`)),
    bindAction(
      toIntent({ kind: isPaused ? 'resume' : 'pause', node }),
      isPaused ? `Resume ${node}` : `Pause ${node}, as in a long GC pause`,
    ),
    bindAction(openPicker({ kind: 'skew', index: 0 }), `Skew the clock of ${node}`),
    withPeers(bindAction(send({ kind: 'play-pick-message' }), 'Drop or duplicate a message in flight')),
    bindAction(openPicker({ kind: 'loss', index: 0 }), 'Set the message loss rate'),
    bindAction(openPicker({ kind: 'latency', index: 0 }), 'Set the latency: delay every message'),
  ]
}

function listClockBindings(state: AppState, play: PlayState): KeyBinding[] {
  const playback = bindPlayback(play, send, state)
  const advance = bindAction(send({ kind: 'play-skip', by: 1 }), 'Advance 1 s')
  const run = unless(
    play.error
      ? 'Fix the error and save the file first.'
      : isAtAbnormalEnd(play) && 'The run stopped here. Press r to rewind.',
    playback.play,
  )
  return [
    // A screen reader can't follow a running clock, so it plays one second at a time.
    ...(state.isScreenReader ? [{ ...advance, meaning: 'play' as const, label: 'run 1 s' }] : [run, advance]),
    playback.step,
    unless(
      getClock(play) === 0 && 'The clock is at the start.',
      bind('rewind', send({ kind: 'play-skip', by: -1 }), 'Rewind 1 s', 'rewind'),
    ),
    ...playback.seeking,
    bindAction(send({ kind: 'play-speed', by: -1 }), 'Run slower: halve the speed'),
    bindAction(send({ kind: 'play-speed', by: 1 }), 'Run faster: double the speed'),
  ]
}

function listPlanBindings({ editorError }: AppState, play: PlayState): KeyBinding[] {
  const { isReference, ownFile, history, challenge } = play
  const planBindings = [
    unless(
      history.length === 0 && 'Nothing to undo.',
      bindAction(send({ kind: 'play-undo' }), 'Undo the last action or branch'),
    ),
    bindAction(
      requestSave(play),
      'Save this run to a file',
      getVerdict(play)?.kind === 'won' ? 'save' : undefined,
    ),
  ]
  // A challenge's par holds only for the program that was searched.
  if (challenge) return planBindings
  const edit =
    ownFile && !isReference
      ? ({ kind: 'edit', file: ownFile, ...getErrorLine(play) } as const)
      : unavailable("The reference solution can't be edited.")
  return [
    ...planBindings,
    unless(!isReference && editorError, bind('edit', edit, 'Edit your program; saving replays the plan')),
    unless(
      ownFile === undefined && 'To run your own program, use `play <task>` in a workspace.',
      bindAction(
        send({ kind: 'play-program', isReference: !isReference }),
        `Switch to ${isReference ? 'your program' : 'the reference solution'}`,
      ),
    ),
  ]
}

function getPickerKeymap(play: PlayState, picker: ListPicker): Keymap {
  const { choices } = getPickerContent(play, picker)
  const choice = choices[picker.index]
  // These ask before the playground starts, so closing only the list would start it.
  const isOpeningQuestion = picker.kind === 'stub' || picker.kind === 'unbroken'
  return {
    bindings: [
      ...(choice ? [bind('open', choice.intent, choice.label, 'choose')] : []),
      isOpeningQuestion ? { ...back, label: 'cancel' } : cancel,
      ...bindSelection((by) =>
        openPicker({ ...picker, index: Math.max(0, Math.min(choices.length - 1, picker.index + by)) }),
      ),
      ...appKeys,
    ],
  }
}

function getEditorKeymap(editor: RequestEditor): Keymap {
  const body = parseRequest(editor)
  const advice = 'A request must be a JSON object with a string "type".'
  const setJson = (json: EditableText): Intent => openPicker({ ...editor, json })
  return bindTextField(editor.json, setJson, [
    bind(
      'open',
      body
        ? send({ kind: 'play-send', body, readsFirst: editor.readsFirst })
        : { kind: 'notice', text: advice },
      'Send',
      'send',
    ),
    bindPair('step', (by) => setJson(editText(editor.json, by === 1 ? 'right' : 'left')), 'move'),
    cancel,
  ])
}
