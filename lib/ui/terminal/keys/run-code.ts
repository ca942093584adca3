import { isClient } from '../../../simulator/protocol/message.ts'
import { type CodeView, findLastChange, getTriggerEvent } from '../../models/code/code-view.ts'
import { getFollowedVariable } from '../../models/code/history.ts'
import { getSelectedRow, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import type { AppState } from '../state/app.ts'
import { getCodeView, getRecording } from '../state/run-code.ts'
import { bind, bindAction, bindPair, type KeyBinding } from './keymap.ts'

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
  bindPair('step', 'code-step', { label: 'step', enabled: requireCode() }),
  bind('nextValue', { kind: 'code-variable', by: 1 }, 'Select the next variable', {
    label: 'variable',
    enabled: requireCode(),
  }),
  bind('open', 'code-last-change', "Go to the selected variable's last change", {
    label: 'change',
    enabled: requireCode((view, viewer) => {
      const variable = getFollowedVariable(viewer, view)
      if (variable === undefined) return 'Press v to select a variable.'
      return findLastChange(view, variable) !== -1 || "That variable didn't change before this event."
    }),
  }),
  bindAction({ kind: 'node', by: 1 }, "Show the next node's code", {
    label: 'next node',
    enabled: requireCode(
      (_, { network }) => network.propagation.nodes.length > 1 || 'This run has only one node.',
    ),
  }),
  bindAction('code-sender', 'Go to the sender of the message being handled', {
    label: 'sender',
    enabled: requireCode((view, viewer) => {
      const event = getTriggerEvent(viewer, view)
      return (event?.kind === 'deliver' && !isClient(event.src)) || "This event isn't a message from a node."
    }),
  }),
  bindPair('move', 'code-line', { label: 'line', enabled: requireCode() }),
]

export const showStepCode = bindAction(
  { kind: 'show-code', of: 'step' },
  'Show the code of the selected step',
  {
    enabled: ({ run }) =>
      Boolean(run?.viewer?.explanation?.steps.length) || 'This run has no steps to explain.',
  },
)

export const showMessageCode = bindAction(
  { kind: 'show-code', of: 'message' },
  'Show the code that sent the selected message',
  {
    label: 'code',
    enabled: ({ run }) => (run?.viewer && getSelectedRow(run.viewer) !== -1) || 'No message has arrived yet.',
  },
)
