import { isClient } from '../../../simulator/protocol/message.ts'
import { type CodeView, findLastChange, getTriggerEvent } from '../../viewer/code/view.ts'
import { getSelectedRow, type RunViewerState } from '../../viewer/state.ts'
import { bind, bindPair, type KeyBinding } from '../keys/keymap.ts'
import type { AppState } from '../state.ts'
import { getCodeView, getRecording } from './code.ts'

/** Enables a key once the code is recorded, if `check` also allows it. */
function requireCode(check: (view: CodeView, viewer: RunViewerState) => true | string = () => true) {
  return ({ run }: AppState) => {
    const view = getCodeView(run)
    if (view && run?.viewer) return check(view, run.viewer)
    // The pane already says that it's recording, and a notice would outlast the wait.
    return run && getRecording(run)?.kind === 'loading' ? '' : "This run's code isn't recorded."
  }
}

export const codeKeys: KeyBinding[] = [
  bindPair('left right', 'code-step', "Go to the node's previous or next step", {
    label: 'step',
    enabled: requireCode(),
  }),
  bindPair('V v', 'code-variable', 'Select the previous or next variable', {
    label: 'variable',
    footerKeys: ['v'],
    enabled: requireCode(),
  }),
  bind('enter', 'code-last-change', "Go to the selected variable's last change", {
    label: 'last change',
    enabled: requireCode((view, { variable }) => {
      if (variable === undefined) return 'Press v to select a variable.'
      return findLastChange(view, variable) !== -1 || "That variable didn't change before this step."
    }),
  }),
  bindPair('P p', 'node', 'Select the previous or next node', {
    label: 'node',
    footerKeys: ['p'],
    enabled: requireCode(
      (_, { network }) => network.propagation.nodes.length > 1 || 'This run has only one node.',
    ),
  }),
  bind('l', 'code-sender', 'Go to the line that sent the message being handled', {
    label: 'sender',
    enabled: requireCode((view, viewer) => {
      const event = getTriggerEvent(viewer, view)
      return (
        (event?.kind === 'deliver' && !isClient(event.src)) ||
        "This step doesn't handle a message from a node."
      )
    }),
  }),
  bindPair('up down k j', 'code-line', 'Move the cursor through the whole source', {
    label: 'line',
    enabled: requireCode(),
  }),
]

export const showStepCode = bind(
  'l',
  { kind: 'show-code', of: 'step' },
  'Show the code of the selected step',
  {
    label: 'code',
    enabled: ({ run }) =>
      Boolean(run?.viewer?.explanation?.steps.length) || 'This run has no steps to explain.',
  },
)

export const showMessageCode = bind(
  'l',
  { kind: 'show-code', of: 'message' },
  'Show the line that sent the selected message',
  {
    label: 'code',
    enabled: ({ run }) => (run?.viewer && getSelectedRow(run.viewer) !== -1) || 'No message has arrived yet.',
  },
)
