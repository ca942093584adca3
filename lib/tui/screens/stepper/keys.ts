import {
  bind,
  bindAction,
  bindPair,
  type KeyBinding,
  type Keymap,
  unavailable,
  unless,
} from '../../kit/keys/keymap.ts'
import { appKeys, back, scrollPages } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindEdit } from '../task/bindings.ts'
import type { TaskState } from '../task/state.ts'
import {
  findAtSameNode,
  findLastChange,
  findSender,
  getFocusLine,
  listNames,
  type StepperState,
} from './state.ts'

export function getStepperKeymap(
  stepper: StepperState,
  state: AppState,
  task: TaskState | undefined,
): Keymap {
  const { entries, index, variable, code } = stepper
  const goTo = (target: number, reason: string) =>
    target === -1 ? unavailable(reason) : ({ kind: 'stepper-go', index: target } as const)
  const [previous, next] = [findAtSameNode(stepper, -1), findAtSameNode(stepper, 1)]
  const node = entries[index]?.node
  const withCode = (binding: KeyBinding) =>
    unless(code.kind !== 'recorded' && "This run's code isn't shown.", binding)
  return {
    bindings: [
      unless(
        entries.length <= 1 && 'This run has no other event.',
        bindPair('move', 'stepper-move', 'event'),
      ),
      unless(
        (node === undefined || Math.max(previous, next) === -1) && 'This node has no other event.',
        bindPair(
          'step',
          (by) => ({
            kind: 'stepper-go',
            index: [by === 1 ? next : previous, index].find((other) => other !== -1) ?? index,
          }),
          `at ${node}`,
        ),
      ),
      withCode(
        unless(
          listNames(stepper).length === 0 && 'This event has no variables.',
          bind('nextValue', 'stepper-variable', 'Show the next variable in full', 'variable'),
        ),
      ),
      withCode(
        bind(
          'open',
          goTo(
            findLastChange(stepper),
            variable === undefined ? 'Press v to select a variable.' : "It didn't change before this event.",
          ),
          "Go to the selected variable's last change",
          'last change',
        ),
      ),
      back,
      withCode(
        bindAction(
          goTo(findSender(stepper), "This event isn't a message from a node's code."),
          'Go to the sender of this message',
          'sender',
        ),
      ),
      ...(task ? [bindEdit(task, state, getFocusLine(stepper))] : []),
      scrollPages,
      bindPair('ends', (by) => ({ kind: 'stepper-move', by: by * Infinity })),
      ...appKeys,
    ],
  }
}
