import { isDeepStrictEqual } from 'node:util'
import { formatDuration } from '../../../grading/checks/format.ts'
import type { LiveAction } from '../../../grading/scenarios/live-plan.ts'
import type { Latency } from '../../../simulator/trace/plan.ts'
import { describeAction, formatBody, formatLatency, formatPercent } from '../../text/actions.ts'
import { sanitize } from '../../text/text.ts'
import type { Intent } from '../keys/keymap.ts'
import { listMessages } from './clock.ts'
import { type LinkDirection, type ListPicker, openEditor } from './picker.ts'
import { listDefaultRequests } from './reduce.ts'
import { getSelectedNode, type PlayState } from './state.ts'

/** Enter runs `intent`. Some pickers have a second key, which runs `alternative`. */
export type PickerChoice = { label: string; intent: Intent; alternative?: Intent }

export type PickerContent = { title: string; caption?: string; choices: PickerChoice[] }

const lossProbabilities = [0.1, 0.3, 0.5, 0.9, 1, 0]
const clockStepsMs = [60_000, 10_000, 1000, 100, -100, -1000, -10_000, -60_000]
const latencies: Latency[] = [
  ...[1000, 500, 100, 10].map((ms): Latency => ({ kind: 'constant', ms })),
  { kind: 'uniform', min: 10, max: 1000 },
]

export const toIntent = (action: LiveAction): Intent => ({ kind: 'play-act', action })

/** The menu's choices are key bindings, so `listMenuBindings` supplies them. */
export function getPickerContent(play: PlayState, picker: ListPicker): PickerContent {
  const node = getSelectedNode(play)
  const { nodes } = play.plan
  switch (picker.kind) {
    case 'menu':
      return { title: `Actions (${node} is selected)`, choices: [] }
    case 'stub':
      return {
        title: "You haven't started this task",
        caption: 'Which program should the nodes run?',
        choices: [
          {
            label: 'The reference solution (source hidden)',
            intent: { kind: 'play-program', isReference: true },
          },
          { label: 'My untouched stub', intent: { kind: 'play-picker', picker: undefined } },
        ],
      }
    case 'leave':
      return {
        title: 'Leave the playground?',
        caption: "Your actions aren't saved.",
        choices: [
          { label: 'Leave', intent: { kind: 'back' } },
          { label: 'Save the plan first', intent: { kind: 'playground-menu', key: 'w' } },
        ],
      }
    case 'request':
      return {
        title: `Send a request to ${node}`,
        choices: listDefaultRequests(play).map((body) => ({
          label: sanitize(formatBody(body)),
          intent: { kind: 'play-send', body },
          alternative: { kind: 'play-picker', picker: openEditor(body) },
        })),
      }
    case 'message':
      return {
        title: 'Messages in flight',
        choices: listMessages(play).map(({ message, src, dest, body }) => ({
          label: sanitize(`${src} to ${dest}  ${formatBody(body)}`),
          intent: toIntent({ kind: 'drop-message', message }),
          alternative: toIntent({ kind: 'duplicate-message', message }),
        })),
      }
    case 'link': {
      const neighbors = play.plan.topology?.[node] ?? []
      const others = nodes.filter((other) => other !== node && !neighbors.includes(other))
      return {
        title: `Cut a link of ${node}`,
        choices: [...neighbors, ...others].map((other) => {
          const action = createPartition([node], [other], picker.direction)
          const label = describeAction(action, nodes) + (neighbors.includes(other) ? ' (neighbor)' : '')
          return { label, intent: toIntent(action) }
        }),
      }
    }
    case 'partition': {
      const side = nodes.filter((other) => picker.side.includes(other))
      const rest = nodes.filter((other) => !side.includes(other))
      const action = createPartition(side, rest, picker.direction)
      return {
        title: 'Choose one side of the partition',
        caption: describeAction(action, nodes),
        choices: nodes.map((other) => ({
          label: `[${side.includes(other) ? 'x' : ' '}] ${other}`,
          intent: toIntent(action),
          alternative: { kind: 'play-toggle-side', node: other },
        })),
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
    case 'skew':
      return {
        title: `Skew the clock of ${node}`,
        choices: clockStepsMs.map((stepMs) => ({
          label: `${formatDuration(Math.abs(stepMs))} ${stepMs > 0 ? 'ahead' : 'behind'}`,
          intent: toIntent({ kind: 'clock-step', node, stepMs }),
        })),
      }
  }
}

function createPartition(side: string[], other: string[], direction: LinkDirection): LiveAction {
  const [from, to] = direction === 'incoming' ? [other, side] : [side, other]
  return { kind: 'partition', from, to, isOneWay: direction !== 'both' }
}
