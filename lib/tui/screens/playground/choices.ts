import { isDeepStrictEqual } from 'node:util'
import { formatOffset, formatSkew } from '../../../common/format.ts'
import { findReadBeforeWrite, listOtherSetups } from '../../../playground/play/requests.ts'
import {
  describeAction,
  formatBody,
  formatLatency,
  formatPercent,
  formatPlannedBody,
} from '../../../render/format/actions.ts'
import { describeFailedSearch } from '../../../render/wording/challenge-wording.ts'
import type { LiveAction } from '../../../rules/scenarios/live-plan.ts'
import type { Body } from '../../../simulator/protocol/message.ts'
import { getEpochMs } from '../../../simulator/trace/clock.ts'
import type { Latency } from '../../../simulator/trace/plan.ts'
import type { Intent, KeyBinding } from '../../kit/keys/keymap.ts'
import { listMessages } from './clock.ts'
import { requestSave } from './effects.ts'
import { type ListPicker, openEditor } from './picker.ts'
import { getFaults, listDefaultRequests, playSlot } from './reduce.ts'
import { getActionTime, getSelectedNode, hasUnsavedActions, type PlayState } from './state.ts'

const { send } = playSlot

type PickerChoice = { label: string; intent: Intent }

export type PickerContent = { title: string; caption?: string; choices: PickerChoice[] }

const lossProbabilities = [0.1, 0.3, 0.5, 0.9, 1, 0]
const skewsMs = [60_000, 10_000, 1000, 100, -100, -1000, -10_000, -60_000]
const latencies: Latency[] = [
  ...[1000, 500, 100, 10].map((ms): Latency => ({ kind: 'constant', ms })),
  { kind: 'uniform', min: 10, max: 1000 },
]

export const toIntent = (action: LiveAction): Intent => send({ kind: 'play-act', action })

/** For a binding that replaces or closes the plan. `label` names the choice that goes ahead. */
export function confirmDiscard(play: PlayState, label: string, binding: KeyBinding): KeyBinding {
  const { intent, isUnavailable } = binding
  if (isUnavailable || !hasUnsavedActions(play)) return binding
  return {
    ...binding,
    intent: (key) =>
      send({
        kind: 'play-picker',
        picker: {
          kind: 'leave',
          index: 0,
          label,
          intent: typeof intent === 'function' ? intent(key) : intent,
        },
      }),
  }
}

export function getPickerContent(play: PlayState, picker: ListPicker): PickerContent {
  const node = getSelectedNode(play)
  const { nodes } = play.plan
  const { challenge } = play
  const unlessChallenge = (choice: PickerChoice) => (challenge ? [] : [choice])
  switch (picker.kind) {
    case 'stub':
      return {
        title: "You haven't started this task",
        caption: 'Which program should the nodes run?',
        choices: [
          {
            label: 'The reference solution (source hidden)',
            intent: send({ kind: 'play-program', isReference: true }),
          },
          { label: 'My untouched stub', intent: send({ kind: 'play-picker', picker: undefined }) },
        ],
      }
    case 'unbroken':
      return {
        title:
          challenge?.ownResult?.kind === 'not-found'
            ? 'We found no way to break your program'
            : "The challenge can't use your program",
        caption: challenge?.ownResult ? describeFailedSearch(challenge.ownResult) : '',
        choices: [
          {
            label: 'Play the challenge on the reference solution',
            intent: send({ kind: 'play-picker', picker: undefined }),
          },
          { label: 'Leave', intent: { kind: 'back' } },
        ],
      }
    case 'leave':
      return {
        title:
          picker.intent.kind === 'back'
            ? `Leave the ${challenge ? 'challenge' : 'playground'}?`
            : 'Discard your moves?',
        caption: "Your actions aren't saved.",
        choices: [
          { label: picker.label, intent: picker.intent },
          { label: 'Save the plan first', intent: requestSave(play) },
        ],
      }
    case 'request':
      return {
        title: `Send a request to ${node}`,
        choices: [
          ...listDefaultRequests(play).flatMap((body) => listRequestChoices(play, body)),
          ...listOtherSetups(play.grader, play.plan).flatMap((body) =>
            unlessChallenge({
              label: `Replay this run with ${formatBody(body)} on every node`,
              intent: send({ kind: 'play-setup', body }),
            }),
          ),
        ],
      }
    case 'message':
      return {
        title: 'Messages in flight',
        choices: listMessages(play)
          .flatMap(({ message, src, dest, body }) => {
            const text = `${src} to ${dest}  ${formatBody(body)}`
            return [
              {
                label: `${challenge ? 'Drop' : 'Drop      '} ${text}`,
                intent: toIntent({ kind: 'drop-message', message }),
              },
              ...unlessChallenge({
                label: `Duplicate  ${text}`,
                intent: toIntent({ kind: 'duplicate-message', message }),
              }),
            ]
          })
          .concat({ label: 'Wait for the next message', intent: send({ kind: 'play-next-message' }) }),
      }
    case 'link': {
      const neighbors = play.plan.topology?.[node] ?? []
      const others = nodes.filter((other) => other !== node && !neighbors.includes(other))
      return {
        title: `Cut a link of ${node}`,
        choices: [...neighbors, ...others].flatMap((other) =>
          listPartitions([node], [other], nodes).map(({ label, intent }) => ({
            label: label + (neighbors.includes(other) ? ' (neighbor)' : ''),
            intent,
          })),
        ),
      }
    }
    case 'partition': {
      const side = nodes.filter((other) => picker.side.includes(other))
      const rest = nodes.filter((other) => !side.includes(other))
      const toggles = nodes.map((other): PickerChoice => {
        const isInside = side.includes(other)
        const toggled = isInside ? side.filter((member) => member !== other) : [...side, other]
        return {
          label: `[${isInside ? 'x' : ' '}] ${other}`,
          intent: send({ kind: 'play-picker', picker: { ...picker, side: toggled } }),
        }
      })
      return {
        title: 'Partition the network',
        caption: 'Choosing a node moves it to the other side.',
        choices: [...listPartitions(side, rest, nodes), ...toggles],
      }
    }
    case 'loss':
      return {
        title: 'Message loss on every link',
        choices: lossProbabilities.map((probability) => ({
          label: probability === 0 ? 'None' : formatPercent(probability),
          intent: toIntent({ kind: 'loss', probability }),
        })),
      }
    case 'latency':
      return {
        title: 'Latency on every link',
        choices: [
          ...latencies
            .filter((latency) => !isDeepStrictEqual(latency, play.plan.latency))
            .map((latency) => ({
              label: formatLatency(latency),
              intent: toIntent({ kind: 'latency', latency }),
            })),
          {
            label: `Normal (${formatLatency(play.plan.latency)})`,
            intent: toIntent({ kind: 'latency', latency: play.plan.latency }),
          },
        ],
      }
    case 'skew': {
      const offsetMs = getFaults(play).clockOffsets[node] ?? 0
      const clockMs = getEpochMs(play.plan) + getActionTime(play) + offsetMs
      return {
        title: `Skew the clock of ${node}`,
        // A correct program may assume that its clock is positive.
        choices: skewsMs
          .filter((stepMs) => stepMs > 0 || clockMs + stepMs > 0)
          .map((stepMs) => ({
            label: describeSkew(stepMs, offsetMs),
            intent: toIntent({ kind: 'clock-step', node, stepMs }),
          })),
      }
    }
  }
}

function listRequestChoices({ grader, challenge }: PlayState, body: Body): PickerChoice[] {
  function offer(label: string, request: Body, readsFirst = false): PickerChoice[] {
    const choice = { label, intent: send({ kind: 'play-send', body: request, readsFirst }) }
    const edit = send({ kind: 'play-picker', picker: openEditor(request, readsFirst) })
    return challenge ? [choice] : [choice, { label: '  Edit its JSON first', intent: edit }]
  }
  const field = findReadBeforeWrite(grader, body)?.field
  if (field === undefined || challenge) return offer(`Send ${formatBody(body)}`, body)
  const { [field]: _, ...typed } = body
  return [
    ...offer(`Send ${formatBody(body)}, a blind write`, body),
    ...offer(`Read, then send ${formatPlannedBody(body, [field])}`, typed as Body, true),
  ]
}

function describeSkew(stepMs: number, offsetMs: number): string {
  const jump = `${stepMs > 0 ? 'Forward' : 'Back'} by ${formatSkew(Math.abs(stepMs))}`
  if (offsetMs === 0) return jump
  return `${jump}, to ${offsetMs + stepMs === 0 ? 'the correct time' : formatOffset(offsetMs + stepMs)}`
}

/** Both ways first, then each single direction. */
function listPartitions(side: string[], other: string[], nodes: string[]): PickerChoice[] {
  const actions: LiveAction[] = [
    { kind: 'partition', from: side, to: other, isOneWay: false },
    { kind: 'partition', from: side, to: other, isOneWay: true },
    { kind: 'partition', from: other, to: side, isOneWay: true },
  ]
  return actions.map((action) => ({ label: describeAction(action, nodes), intent: toIntent(action) }))
}
