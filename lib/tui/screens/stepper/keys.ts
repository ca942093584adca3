import type { KeyMeaning } from '../../kit/keys/key-table.ts'
import {
  bind,
  bindAction,
  bindPair,
  type Intent,
  type KeyBinding,
  type Keymap,
  type Unavailable,
  unavailable,
  unless,
} from '../../kit/keys/keymap.ts'
import { appKeys, back, scrollPages } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import {
  findAtSameNode,
  findLastChange,
  findSender,
  getFocusLine,
  hasVariables,
  listNames,
  type StepperState,
  stepperSlot,
} from './state.ts'

const { send } = stepperSlot

type Help = Partial<Record<KeyMeaning, string>>

const help: Help = {
  move: 'Previous or next event',
  step: "Step through this node's events",
  page: 'Scroll the code or the message',
  ends: 'First or last event',
  nextValue: 'Show the message in full',
}

const helpWithVariables: Help = {
  ...help,
  open: "Go to a variable's last change",
  page: 'Scroll the code or a variable',
  nextValue: 'Show the next variable in full',
}

function goTo(index: number, reason: string): Intent | Unavailable {
  return index === -1 ? unavailable(reason) : send({ kind: 'stepper-go', index })
}

function listValueKeys(stepper: StepperState): KeyBinding[] {
  const showNext = send({ kind: 'stepper-variable' })
  const isEmpty = listNames(stepper).length === 0
  if (!hasVariables(stepper))
    return [
      unless(
        isEmpty && 'This event has no message.',
        bind('nextValue', showNext, 'Show the message in full', 'message'),
      ),
    ]
  const reason =
    stepper.variable === undefined ? 'Press v to select a variable.' : "It didn't change before this event."
  return [
    unless(
      isEmpty && 'This event has no variables.',
      bind('nextValue', showNext, 'Show the next variable in full', 'variable'),
    ),
    bind(
      'open',
      goTo(findLastChange(stepper), reason),
      "Go to the selected variable's last change",
      'last change',
    ),
  ]
}

export function getStepperKeymap(stepper: StepperState, state: AppState): Keymap {
  const { entries, index, code } = stepper
  const texts = hasVariables(stepper) ? helpWithVariables : help
  const move = (by: number) =>
    send({ kind: 'stepper-go', index: Math.max(0, Math.min(entries.length - 1, index + by)) })
  const previous = findAtSameNode(stepper, -1)
  const next = findAtSameNode(stepper, 1)
  const node = entries[index]?.node
  const withCode = (binding: KeyBinding) =>
    unless(code.kind !== 'recorded' && "This run's code isn't shown.", binding)
  return {
    bindings: [
      unless(entries.length <= 1 && 'This run has no other event.', bindPair('move', move, 'event')),
      unless(
        (node === undefined || Math.max(previous, next) === -1) && 'This node has no other event.',
        bindPair(
          'step',
          (by) =>
            send({
              kind: 'stepper-go',
              index: [by === 1 ? next : previous, index].find((other) => other !== -1) ?? index,
            }),
          `at ${node}`,
        ),
      ),
      ...listValueKeys(stepper).map(withCode),
      back,
      withCode(
        bindAction(
          goTo(findSender(stepper), "This event isn't a message from a node's code."),
          'Go to the sender of this message',
          'sender',
        ),
      ),
      ...(stepper.bindEdit ? [stepper.bindEdit(state, getFocusLine(stepper))] : []),
      scrollPages,
      bindPair('ends', (by) => move(by * Infinity)),
      ...appKeys,
    ].map((binding) => ({ ...binding, help: binding.meaning && texts[binding.meaning] })),
  }
}
