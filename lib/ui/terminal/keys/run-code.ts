import { isClient } from '../../../simulator/protocol/message.ts'
import { findLastChange, getTriggerEvent } from '../../models/code/code-view.ts'
import { getFollowedVariable } from '../../models/code/history.ts'
import type { RunState } from '../state/run.ts'
import { getCodeView, getRecording } from '../state/run-code.ts'
import { bind, bindAction, bindPair, type KeyBinding, unless } from './keymap.ts'

export function listCodeKeys(run: RunState): KeyBinding[] {
  const { viewer } = run
  const view = getCodeView(run)
  const variable = viewer && view && getFollowedVariable(viewer, view)
  const trigger = viewer && view && getTriggerEvent(viewer, view)
  const bindings = [
    bindPair('step', 'code-step', 'step'),
    bind('nextValue', { kind: 'code-variable', by: 1 }, 'Select the next variable', 'variable'),
    unless(
      view && variable !== undefined
        ? findLastChange(view, variable) === -1 && "That variable didn't change before this event."
        : 'Press v to select a variable.',
      bind('open', 'code-last-change', "Go to the selected variable's last change", 'change'),
    ),
    unless(
      viewer?.network.propagation.nodes.length === 1 && 'This run has only one node.',
      bindAction({ kind: 'node', by: 1 }, "Show the next node's code", 'next node'),
    ),
    unless(
      (trigger?.kind !== 'deliver' || isClient(trigger.src)) && "This event isn't a message from a node.",
      bindAction('code-sender', 'Go to the sender of the message being handled', 'sender'),
    ),
    bindPair('move', 'code-line', 'line'),
  ]
  // The pane already says that it's recording, and a notice would outlast the wait.
  const reason = getRecording(run)?.kind === 'loading' ? '' : "This run's code isn't recorded."
  return bindings.map((binding) => unless(!view && reason, binding))
}
