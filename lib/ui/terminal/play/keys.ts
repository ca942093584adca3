import { capitalize } from '../../../grading/checks/format.ts'
import { getMainRequestType } from '../../../grading/playground/request-defaults.ts'
import { bind, bindPair, type Intent, type KeyBinding, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'
import type { AppState } from '../state.ts'
import { getPickerContent, toIntent } from './choices.ts'
import { type ListPicker, type Picker, parseRequest, type RequestEditor } from './picker.ts'
import { getFaults } from './reduce.ts'
import { getSelectedNode, isAtAbnormalEnd, type PlayState } from './state.ts'

const openPicker = (picker: Picker | undefined): Intent => ({ kind: 'play-picker', picker })
const cancel = bind('esc', openPicker(undefined), 'Close this list', { label: 'cancel' })
// Esc also closes the pickers, so one press too many must not discard the plan.
const confirmBack = { ...back, intent: openPicker({ kind: 'leave', index: 0 }) }
const enableIf = (isEnabled: boolean, reason: string) => ({ enabled: () => isEnabled || reason })

export function getPlayKeymap(state: AppState): Keymap {
  const { play } = state
  if (!play) return { bindings: appKeys }
  const { picker } = play
  if (picker?.kind === 'editor') return getEditorKeymap(picker)
  if (picker) return getPickerKeymap(state, play, picker)
  const hasUnsavedActions = play.history.length > 0 && play.feedback?.kind !== 'saved'
  const bindings = [
    bind('enter', openPicker({ kind: 'menu', index: 0 }), 'List every action', { label: 'all actions' }),
    ...listClockBindings(state, play),
    bindPair('shift-tab tab', 'play-tab', 'Open the previous or next tab', {
      label: 'view',
      footerKeys: ['tab'],
    }),
    ...(play.from ? [hasUnsavedActions ? confirmBack : back] : []),
    quit,
    // The screen lists these above the footer.
    ...listClusterBindings(play).map((binding) => ({ ...binding, label: '' })),
    ...listPlanBindings(state, play),
    bindPair('V v', 'play-value', 'Follow another value, or another node in a chart'),
    ...scrolling.filter(({ keys }) => keys.includes('page-up')),
  ]
  return { bindings: [...bindings, help, interrupt] }
}

/** The keys that act on the cluster. Those with a label are always on screen. */
export function listClusterBindings(play: PlayState): KeyBinding[] {
  const node = getSelectedNode(play)
  const faults = getFaults(play)
  const nodeState = faults.nodeStates[node]
  const index = play.plan.nodes.indexOf(node)
  const hasPeers = enableIf(play.plan.nodes.length > 1, 'This cluster has only one node.')
  const isCrashed = nodeState === 'crashed'
  const isPaused = nodeState === 'paused'
  return [
    bindPair('up down', 'play-node', 'Select a node', { label: node }),
    bind('s', { kind: 'play-send' }, `Send "${getMainRequestType(play.grader)}" to ${node}`, {
      label: 'send',
    }),
    bind('r', openPicker({ kind: 'request', index: 0 }), `Choose or edit a request for ${node}`, {
      label: 'request',
    }),
    bind('t', 'play-traffic', `Turn steady traffic ${play.hasTraffic ? 'off' : 'on'}`, { label: 'traffic' }),
    bind(
      'p',
      openPicker({ kind: 'partition', index, side: [node], direction: 'both' }),
      'Partition the network',
      {
        label: 'partition',
        ...hasPeers,
      },
    ),
    bind('h', toIntent({ kind: 'heal' }), 'Heal all partitions and cut links', {
      label: 'heal',
      ...enableIf(faults.partitions.length > 0, 'There is no partition to heal. Press p to create one.'),
    }),
    bind(
      'c',
      toIntent({ kind: isCrashed ? 'restart' : 'crash', node }),
      `${isCrashed ? 'Restart' : 'Crash'} ${node}`,
      {
        label: isCrashed ? 'restart' : 'crash',
      },
    ),
    bind(
      'l',
      openPicker({ kind: 'link', index: 0, direction: 'both' }),
      `Cut a link of ${node}, one way or both`,
      {
        label: 'cut link',
        ...hasPeers,
      },
    ),
    bind(
      'z',
      toIntent({ kind: isPaused ? 'resume' : 'pause', node }),
      isPaused ? `Resume ${node}` : `Pause ${node}, as in a long GC pause`,
    ),
    bind('k', openPicker({ kind: 'skew', index: 0 }), `Skew the clock of ${node}`, { label: 'skew' }),
    bind('m', 'play-pick-message', 'Drop or duplicate a message in flight', {
      label: 'drop message',
      ...hasPeers,
    }),
    bind('o', openPicker({ kind: 'loss', index: 0 }), 'Set the message loss rate'),
    bind('d', openPicker({ kind: 'latency', index: 0 }), 'Set the latency (delay)'),
  ]
}

function listClockBindings({ isScreenReader }: AppState, play: PlayState): KeyBinding[] {
  const shouldPlay = !play.isPlaying
  return [
    bind(
      'space',
      { kind: 'play-clock', isPlaying: shouldPlay },
      shouldPlay ? 'Run the clock' : 'Pause the clock',
      {
        label: shouldPlay ? 'run' : 'pause',
        enabled: () => {
          if (isScreenReader) return "The clock doesn't run for screen readers. Press ] to advance 1 s."
          if (play.problem) return 'Fix the error and save the file first.'
          return !isAtAbnormalEnd(play) || 'The run stopped here. Press [ to rewind.'
        },
      },
    ),
    bindPair('left right', 'play-step', 'Step to the previous or next event', { label: 'step' }),
    bindPair('[ ]', 'play-skip', 'Rewind or advance 1 s', { label: 'rewind', footerKeys: ['['] }),
    bindPair('< >', 'play-speed', 'Halve or double the speed'),
    bind('home', { kind: 'play-seek', to: 'start' }, 'Rewind to the start'),
    bind('end', { kind: 'play-seek', to: 'end' }, 'Return to the present'),
  ]
}

function listPlanBindings({ editorError }: AppState, play: PlayState): KeyBinding[] {
  const { isReference, ownFile, history } = play
  return [
    bind(
      'u',
      'play-undo',
      'Undo the last action or branch',
      enableIf(history.length > 0, 'Nothing to undo.'),
    ),
    bind('w', { kind: 'playground-save', format: 'plan' }, 'Save the plan to a file'),
    bind('x', { kind: 'playground-save', format: 'test' }, 'Export a vitest test'),
    bind('H', { kind: 'playground-save', format: 'html' }, 'Export an HTML page'),
    bind('e', 'edit', 'Edit your program; saving replays the plan', {
      enabled: () => (isReference ? "The reference solution can't be edited." : (editorError ?? true)),
    }),
    bind(
      'R',
      { kind: 'play-program', isReference: !isReference },
      `Replay the plan with ${isReference ? 'your program' : 'the reference solution'}`,
      enableIf(ownFile !== undefined, 'To run your own program, use `play <task>` in a workspace.'),
    ),
  ]
}

/** The menu lists each single key, and the first of each pair. */
export function listMenuBindings(state: AppState, play: PlayState): KeyBinding[] {
  const singles = [
    ...listClusterBindings(play),
    ...listPlanBindings(state, play),
    ...listClockBindings(state, play),
  ]
  return [
    ...singles.filter(({ keys }) => keys.length === 1),
    bind('[', { kind: 'play-skip', by: -1 }, 'Rewind 1 s'),
    bind(']', { kind: 'play-skip', by: 1 }, 'Advance 1 s'),
    bind('left', { kind: 'play-step', by: -1 }, 'Step to the previous event'),
    bind('right', { kind: 'play-step', by: 1 }, 'Step to the next event'),
    bind('<', { kind: 'play-speed', by: -1 }, 'Halve the speed'),
    bind('>', { kind: 'play-speed', by: 1 }, 'Double the speed'),
  ]
}

const alternativeKeys: Partial<Record<ListPicker['kind'], [key: string, label: string, enterLabel: string]>> =
  {
    request: ['e', 'edit the JSON', 'send'],
    message: ['d', 'duplicate', 'drop'],
    partition: ['space', 'switch sides', 'partition'],
  }

const pageSize = 8

function getPickerKeymap(state: AppState, play: PlayState, picker: ListPicker): Keymap {
  const menu = picker.kind === 'menu' ? listMenuBindings(state, play) : []
  const { choices } = getPickerContent(play, picker)
  const count = menu.length + choices.length
  const choice = choices[picker.index]
  const menuItem = menu[picker.index]
  const [key, label, enterLabel = 'choose'] = alternativeKeys[picker.kind] ?? []
  const select =
    (distance: number) =>
    (name: string): Intent => ({
      kind: 'play-select',
      by: name.endsWith('up') ? -distance : distance,
      count,
    })
  const closeMenu = (binding: KeyBinding): KeyBinding => ({
    ...binding,
    label: '',
    intent: { kind: 'playground-menu', key: binding.keys[0] ?? '' },
  })
  const bindings = [
    choice && bind('enter', choice.intent, 'Apply the selection', { label: enterLabel }),
    menuItem && { ...closeMenu(menuItem), keys: ['enter'], label: enterLabel },
    key && label && choice?.alternative && bind(key, choice.alternative, capitalize(label), { label }),
    'direction' in picker &&
      bindPair('left right', 'play-direction', 'Block both directions, or only one', { label: 'direction' }),
    cancel,
    bind('up down', select(1), 'Move up or down', { label: 'move', footerKeys: ['up', 'down'] }),
    bind('page-up page-down', select(pageSize), 'Move by a page'),
    ...menu.map(closeMenu),
    ...appKeys,
  ]
  return { bindings: bindings.flatMap((binding) => binding || []) }
}

function getEditorKeymap(editor: RequestEditor): Keymap {
  const body = parseRequest(editor)
  const problem = 'A request must be a JSON object with a string "type".'
  return {
    bindings: [
      bind('enter', body ? { kind: 'play-send', body } : { kind: 'notice', text: problem }, 'Send', {
        label: 'send',
      }),
      bindPair('left right', 'play-cursor', 'Move the cursor', { label: 'move' }),
      bind('home', { kind: 'play-cursor', by: -Infinity }, 'Go to the start'),
      bind('end', { kind: 'play-cursor', by: Infinity }, 'Go to the end'),
      bind('backspace', 'play-erase', 'Erase a character'),
      cancel,
      interrupt,
    ],
    typed: (character) => ({ kind: 'play-type', character }),
  }
}
