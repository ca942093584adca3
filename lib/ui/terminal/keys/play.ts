import type { AppState } from '../state/app.ts'
import { getSelectedNode, getVerdict, isAtAbnormalEnd, type PlayState } from '../state/play.ts'
import { type ListPicker, type Picker, parseRequest, type RequestEditor } from '../state/play-picker.ts'
import { getFaults } from '../state/play-reduce.ts'
import {
  bind,
  bindAction,
  bindPair,
  type Intent,
  type KeyBinding,
  type Keymap,
  withoutKey,
} from './keymap.ts'
import { listChallengeBindings, restrictToChallenge } from './play-challenge.ts'
import { getPickerContent, toIntent } from './play-choices.ts'
import { nextTask } from './run.ts'
import { appKeys, back, bindSelection, scrollPages, scrollRows } from './shared-bindings.ts'

const openPicker = (picker: Picker | undefined): Intent => ({ kind: 'play-picker', picker })
const cancel = bind('back', openPicker(undefined), 'Close this list', { label: 'cancel' })
// Esc also closes the pickers, so one press too many must not discard the plan.
const confirmBack = { ...back, intent: openPicker({ kind: 'leave', index: 0 }) }
const enableIf = (isEnabled: boolean, reason: string) => ({ enabled: () => isEnabled || reason })

export function getPlayKeymap(state: AppState): Keymap {
  const { play } = state
  if (!play) return { bindings: appKeys }
  const { picker } = play
  if (picker?.kind === 'editor') return getEditorKeymap(picker)
  if (picker) return getPickerKeymap(play, picker)
  const hasWon = getVerdict(play)?.kind === 'won'
  const hideLabel = (binding: KeyBinding) => ({ ...binding, label: '' })
  const nextValue = bind(
    'nextValue',
    { kind: 'play-value', by: 1 },
    'Follow the next value, or member in a chart',
  )
  const hasUnsavedActions = play.history.length > 0 && play.history !== play.savedHistory && !hasWon
  const bindings = [
    // The screen lists these above the footer.
    ...listUpperBindings(state, play).map(hideLabel),
    ...(hasWon && play.from === 'run' ? [nextTask] : []),
    ...(hasWon ? listChallengeBindings(state, play) : []),
    ...listClockBindings(state, play).map((binding) => (hasWon ? hideLabel(binding) : binding)),
    bindPair('tab', 'play-tab', { label: 'view' }),
    ...(play.from ? [hasUnsavedActions ? confirmBack : back] : []),
    ...listPlanBindings(state, play),
    // A screen has at most 20 keys.
    play.challenge ? withoutKey(nextValue) : nextValue,
    scrollPages,
    ...appKeys,
  ]
  return { bindings }
}

/** The bindings of the row above the footer. Those with a label are on screen until a challenge is won. */
export function listUpperBindings(state: AppState, play: PlayState): KeyBinding[] {
  const { challenge, tab } = play
  if (challenge === undefined) return listClusterBindings(play)
  const own = getVerdict(play)?.kind === 'won' ? [] : listChallengeBindings(state, play)
  if (tab === 'Program') return [{ ...scrollRows, label: 'scroll' }, ...own]
  return [...restrictToChallenge(listClusterBindings(play), play, challenge), ...own]
}

function listClusterBindings(play: PlayState): KeyBinding[] {
  const node = getSelectedNode(play)
  const { nodeStates, partitions } = getFaults(play)
  const hasPeers = enableIf(play.plan.nodes.length > 1, 'This cluster has only one node.')
  const isCrashed = nodeStates[node] === 'crashed'
  const isPaused = nodeStates[node] === 'paused'
  const partition = bind(
    'partition',
    openPicker({ kind: 'partition', index: 0, side: [node] }),
    'Partition the network',
    {
      label: 'partition',
      ...hasPeers,
    },
  )
  const heal = bind('partition', toIntent({ kind: 'heal' }), 'Heal all partitions and cut links', {
    label: 'heal',
  })
  return [
    bindPair('move', 'play-node', {
      label: ({ isScreenReader }) => (isScreenReader ? `select a node (now ${node})` : node),
    }),
    bind('open', openPicker({ kind: 'request', index: 0 }), `Send a request to ${node}`, {
      label: 'request',
    }),
    bind('traffic', 'play-traffic', `Turn steady traffic ${play.hasTraffic ? 'off' : 'on'}`, {
      label: 'traffic',
    }),
    ...(partitions.length > 0 ? [heal, withoutKey(partition)] : [partition]),
    bind(
      'crash',
      toIntent({ kind: isCrashed ? 'restart' : 'crash', node }),
      `${isCrashed ? 'Restart' : 'Crash'} ${node}`,
      {
        label: isCrashed ? 'restart' : 'crash',
      },
    ),
    bindAction(openPicker({ kind: 'link', index: 0 }), `Cut a link of ${node}, one way or both`, hasPeers),
    bindAction(
      toIntent({ kind: isPaused ? 'resume' : 'pause', node }),
      isPaused ? `Resume ${node}` : `Pause ${node}, as in a long GC pause`,
    ),
    bindAction(openPicker({ kind: 'skew', index: 0 }), `Skew the clock of ${node}`),
    bindAction('play-pick-message', 'Drop or duplicate a message in flight', hasPeers),
    bindAction(openPicker({ kind: 'loss', index: 0 }), 'Set the message loss rate'),
    bindAction(openPicker({ kind: 'latency', index: 0 }), 'Set the latency: delay every message'),
  ]
}

function listClockBindings({ isScreenReader }: AppState, play: PlayState): KeyBinding[] {
  const { isPlaying } = play
  const advance = bindAction({ kind: 'play-skip', by: 1 }, 'Advance 1 s')
  const run = bind(
    'play',
    { kind: 'play-clock', isPlaying: !isPlaying },
    `${isPlaying ? 'Pause' : 'Run'} the clock`,
    {
      label: isPlaying ? 'pause' : 'run',
      enabled: () => {
        if (play.error) return 'Fix the error and save the file first.'
        return !isAtAbnormalEnd(play) || 'The run stopped here. Press r to rewind.'
      },
    },
  )
  return [
    // A screen reader can't follow a running clock, so it plays one second at a time.
    ...(isScreenReader ? [{ ...advance, meaning: 'play' as const, label: 'run 1 s' }] : [run, advance]),
    bindPair('step', 'play-step', { label: 'step' }),
    bind('rewind', { kind: 'play-skip', by: -1 }, 'Rewind 1 s', { label: 'rewind' }),
    bindAction({ kind: 'play-seek', to: 'start' }, 'Go to the start'),
    bindAction({ kind: 'play-seek', to: 'end' }, 'Return to the present'),
    bindAction({ kind: 'play-speed', by: -1 }, 'Run slower: halve the speed'),
    bindAction({ kind: 'play-speed', by: 1 }, 'Run faster: double the speed'),
  ]
}

function listPlanBindings({ editorError }: AppState, play: PlayState): KeyBinding[] {
  const { isReference, ownFile, history, challenge } = play
  const planBindings = [
    bindAction(
      'play-undo',
      'Undo the last action or branch',
      enableIf(history.length > 0, 'Nothing to undo.'),
    ),
    bindAction('playground-save', 'Save the plan to a file', {
      label: getVerdict(play)?.kind === 'won' ? 'save' : '',
    }),
  ]
  // A challenge's par holds only for the program that was searched.
  if (challenge) return planBindings
  return [
    ...planBindings,
    bind('edit', 'edit', 'Edit your program; saving replays the plan', {
      enabled: () => (isReference ? "The reference solution can't be edited." : (editorError ?? true)),
    }),
    bindAction(
      { kind: 'play-program', isReference: !isReference },
      `Switch to ${isReference ? 'your program' : 'the reference solution'}`,
      enableIf(ownFile !== undefined, 'To run your own program, use `play <task>` in a workspace.'),
    ),
  ]
}

function getPickerKeymap(play: PlayState, picker: ListPicker): Keymap {
  const { choices } = getPickerContent(play, picker)
  const choice = choices[picker.index]
  return {
    bindings: [
      ...(choice ? [bind('open', choice.intent, choice.label, { label: 'choose' })] : []),
      cancel,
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
  return {
    bindings: [
      bind('open', body ? { kind: 'play-send', body } : { kind: 'notice', text: advice }, 'Send', {
        label: 'send',
      }),
      bindPair('step', 'play-cursor', { label: 'move' }),
      bindPair('ends', (by) => ({ kind: 'play-cursor', by: by * Infinity })),
      bind('erase', 'play-erase', 'Erase a character'),
      cancel,
    ],
    typed: (character) => ({ kind: 'play-type', character }),
  }
}
