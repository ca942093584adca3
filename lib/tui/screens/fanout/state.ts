import { calculateFanout, type FanoutQuery, type FanoutResults } from '../../../demos/fanout/calculate.ts'
import { cycle } from '../../../render/viewer/viewer-actions.ts'
import { createSlot } from '../../kit/store/slot.ts'
import {
  changeSetting,
  type FanoutField,
  type FanoutSettings,
  type NumberField,
  stepSetting,
  unlimited,
} from './inputs.ts'

export const fanoutTabs = ['Calculator', 'Formulas', 'My setting'] as const
type FanoutTab = (typeof fanoutTabs)[number]

export type FanoutOutcome = { kind: 'solved'; results: FanoutResults } | { kind: 'error'; message: string }

export type FanoutState = {
  tab: FanoutTab
  settings: FanoutSettings
  field: FanoutField
  /** The text typed into the selected field, until it's applied. */
  draft: string
  /** The query being calculated. Until it's done, `outcome` is the tab's previous one, if any. */
  pending: FanoutQuery | undefined
  outcome: FanoutOutcome | undefined
}

export type FanoutAction =
  | { kind: 'fanout-tab' | 'fanout-field' | 'fanout-adjust'; by: 1 | -1 }
  | { kind: 'fanout-draft'; draft: string }
  | { kind: 'fanout-apply'; field: NumberField; value: number }
  | { kind: 'fanout-calculated'; outcome: FanoutOutcome }

export function listFields(tab: FanoutTab): [FanoutField, ...FanoutField[]] {
  return tab === 'My setting'
    ? ['preset', 'nodes', 'fanout', 'maxRounds', 'maxSends', 'intervalMs', 'loss', 'target']
    : ['target', 'nodes', 'rounds', 'loss', 'model']
}

/** Starts with the cluster size that most tasks use, which is small enough to solve at once. */
export function openFanout(): FanoutState {
  const settings: FanoutSettings = {
    target: 0.99,
    nodes: 25,
    rounds: 5,
    loss: 0,
    model: 'forever',
    preset: undefined,
    fanout: 3,
    maxRounds: 5,
    maxSends: unlimited,
    intervalMs: 200,
  }
  const outcome = { kind: 'solved', results: calculateFanout(toQuery('Calculator', settings)) } as const
  return { tab: 'Calculator', settings, field: 'target', draft: '', pending: undefined, outcome }
}

export const fanoutSlot = createSlot('fanout', reduceFanout)

export function reduceFanout(state: FanoutState, action: FanoutAction): FanoutState {
  const { field, settings } = state
  switch (action.kind) {
    case 'fanout-tab': {
      const tab = cycle(fanoutTabs, state.tab, action.by) ?? state.tab
      if (tab !== 'My setting' && state.tab !== 'My setting') return { ...state, tab }
      return applySettings({ ...state, tab, field: listFields(tab)[0], outcome: undefined }, settings)
    }
    case 'fanout-field': {
      const fields = listFields(state.tab)
      return { ...state, field: fields[fields.indexOf(field) + action.by] ?? field }
    }
    case 'fanout-adjust':
      return applySettings(state, stepSetting(settings, field, action.by))
    case 'fanout-draft':
      return { ...state, draft: action.draft }
    case 'fanout-apply':
      return applySettings(state, changeSetting(settings, action.field, action.value))
    case 'fanout-calculated':
      return { ...state, pending: undefined, outcome: action.outcome }
  }
}

function applySettings(state: FanoutState, settings: FanoutSettings): FanoutState {
  const applied = { ...state, settings, draft: '' }
  const message = state.tab === 'My setting' ? findContradiction(settings) : undefined
  return message === undefined
    ? { ...applied, pending: toQuery(state.tab, settings) }
    : { ...applied, pending: undefined, outcome: { kind: 'error', message } }
}

function findContradiction({ nodes, fanout, maxRounds, maxSends }: FanoutSettings): string | undefined {
  if (fanout >= nodes) return `The fanout must be at most ${nodes - 1}, the number of peers.`
  if (maxRounds === unlimited && maxSends === unlimited)
    return 'Limit the rounds or the sends, or the nodes never stop sending.'
  return undefined
}

function toQuery(tab: FanoutTab, settings: FanoutSettings): FanoutQuery {
  const { target, nodes, loss, rounds, model, fanout, maxRounds, maxSends, intervalMs, preset } = settings
  const common = { target, nodes, loss, crashed: 0 }
  if (tab !== 'My setting') return { ...common, solve: 'fanout', model, rounds, showsFormulas: true }
  return {
    ...common,
    solve: 'probability',
    model: 'forever',
    fanout,
    rounds: maxRounds === unlimited ? 'inf' : maxRounds,
    maxSends: maxSends === unlimited ? undefined : maxSends,
    intervalMs,
    preset,
    showsFormulas: false,
  }
}
