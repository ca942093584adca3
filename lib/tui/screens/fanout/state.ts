import {
  calculateFanout,
  type FanoutQuery,
  type FanoutResults,
  isTooLargeToSimulate,
} from '../../../demos/fanout/calculate.ts'
import {
  dependsOnTimers,
  getLatencyInIntervals,
  maxLatencyInIntervals,
} from '../../../demos/fanout/time-model.ts'
import { cycle } from '../../../render/viewer/viewer-actions.ts'
import { type EditableText, emptyText } from '../../kit/keys/edit-text.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'
import { taskSlot } from '../task/state.ts'
import {
  adjustSetting,
  changeSetting,
  type FanoutField,
  type FanoutSettings,
  type NumberField,
  unset,
} from './inputs.ts'
import { type TaskModel, taskModels } from './task-models.ts'

export const fanoutTabs = ['Calculator', 'Formulas'] as const
type FanoutTab = (typeof fanoutTabs)[number]

export type FanoutOutcome = { kind: 'solved'; results: FanoutResults } | { kind: 'error'; message: string }

export type FanoutState = {
  tab: FanoutTab
  settings: FanoutSettings
  field: FanoutField
  /** The text typed into the selected field, until it's applied. */
  draft: EditableText
  /** The query being calculated. Until it's done, `outcome` is the previous one. */
  pending: FanoutQuery | undefined
  outcome: FanoutOutcome | undefined
  /** The task that the form took its first settings from. */
  taskModel: TaskModel | undefined
}

export type FanoutAction =
  | { kind: 'fanout-tab' | 'fanout-field' | 'fanout-adjust'; by: 1 | -1 }
  | { kind: 'fanout-apply'; field: NumberField; value: number }

export function listFields({ intervalMs }: FanoutSettings): FanoutField[] {
  const limit = intervalMs === unset ? 'rounds' : 'deadlineMs'
  return [
    'nodes',
    'target',
    limit,
    'loss',
    'model',
    'intervalMs',
    'latencyMs',
    'fanout',
    'maxSends',
    'preset',
  ]
}

/** Most tasks use this cluster size, which is small enough to solve at once. */
const defaultSettings: FanoutSettings = {
  target: 0.99,
  nodes: 25,
  rounds: 5,
  loss: 0,
  model: 'forever',
  preset: undefined,
  fanout: unset,
  deadlineMs: 1000,
  maxSends: unset,
  intervalMs: unset,
  latencyMs: unset,
}

export function openFanout(taskModel?: TaskModel): FanoutState {
  const settings = { ...defaultSettings, ...taskModel?.settings }
  const form = { tab: 'Calculator', settings, field: 'nodes', draft: emptyText, taskModel } as const
  const query = toQuery(settings)
  if (dependsOnTimers(query)) return { ...form, pending: query, outcome: undefined }
  return { ...form, pending: undefined, outcome: { kind: 'solved', results: calculateFanout(query) } }
}

export const fanoutSlot = createSlot('fanout', reduceFanout)

/** The form reopens as the learner left it, unless the open task has another model. */
export function restoreOrOpenFanout(state: AppState): FanoutState {
  const taskModel = taskModels.find(({ task }) => task === taskSlot.find(state)?.task.number)
  const closed = fanoutSlot.findClosed(state)
  if (taskModel && taskModel !== closed?.taskModel) return openFanout(taskModel)
  return closed ?? openFanout()
}

export function reduceFanout(state: FanoutState, action: FanoutAction): FanoutState {
  const { field, settings } = state
  switch (action.kind) {
    case 'fanout-tab':
      return { ...state, tab: cycle(fanoutTabs, state.tab, action.by) ?? state.tab }
    case 'fanout-field': {
      const fields = listFields(settings)
      return { ...state, field: fields[fields.indexOf(field) + action.by] ?? field }
    }
    case 'fanout-adjust':
      return applySettings(state, adjustSetting(settings, field, action.by))
    case 'fanout-apply':
      return applySettings(state, changeSetting(settings, action.field, action.value))
  }
}

function applySettings(state: FanoutState, settings: FanoutSettings): FanoutState {
  const applied = { ...state, settings }
  const query = toQuery(settings)
  const message = findContradiction(query)
  return message === undefined
    ? { ...applied, pending: query }
    : { ...applied, pending: undefined, outcome: { kind: 'error', message } }
}

type FormQuery = Exclude<FanoutQuery, { solve: 'rounds' }>

function findContradiction(query: FormQuery): string | undefined {
  const { nodes, model, rounds, maxSends, intervalMs, latencyMs } = query
  if (latencyMs && intervalMs === undefined)
    return 'Latency needs an interval. Set Interval, or set Latency to 0.'
  if (getLatencyInIntervals(query) > maxLatencyInIntervals)
    return `The latency must be at most ${maxLatencyInIntervals} intervals.`
  if (query.solve === 'probability' && query.fanout >= nodes)
    return `The fanout must be at most ${nodes - 1}, the number of peers.`
  if (model === 'once' && maxSends !== undefined)
    return 'Nodes that send once already have a send limit. Set Max sends to 0, or send every round.'
  if (model === 'forever' && rounds === 'inf' && maxSends === undefined)
    return `${intervalMs === undefined ? 'Limit the rounds or' : 'Set a deadline or limit'} the sends, or the nodes never stop sending.`
  if (isTooLargeToSimulate(query))
    return 'This setting sends too many messages to simulate. Use fewer nodes, or set Interval and Max sends to 0.'
  return undefined
}

function toQuery(settings: FanoutSettings): FormQuery {
  const { target, nodes, loss, model, fanout, latencyMs, preset } = settings
  const [maxSends, intervalMs] = [settings.maxSends, settings.intervalMs].map((value) =>
    value === unset ? undefined : value,
  )
  const limit = intervalMs === undefined ? settings.rounds : settings.deadlineMs / intervalMs
  const rounds = limit === unset ? 'inf' : limit
  const showsFormulas = maxSends === undefined && !dependsOnTimers({ intervalMs, rounds })
  const common = {
    target,
    nodes,
    loss,
    crashed: 0,
    model,
    rounds,
    maxSends,
    intervalMs,
    latencyMs,
    preset,
    showsFormulas,
  } as const
  return fanout === unset ? { ...common, solve: 'fanout' } : { ...common, solve: 'probability', fanout }
}
