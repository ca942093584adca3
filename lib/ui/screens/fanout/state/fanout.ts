import { cycle } from '../../../viewer/viewer-actions.ts'
import { type FanoutField, fields, stepSetting } from './fanout-inputs.ts'
import { computeResults, type FanoutResults, type FanoutSettings } from './fanout-results.ts'

export const fanoutTabs = ['Calculator', 'Formulas'] as const

export type FanoutState = {
  tab: (typeof fanoutTabs)[number]
  settings: FanoutSettings
  field: FanoutField
  /** The text typed into the selected field, until it's applied. */
  draft: string
  results: FanoutResults
}

export type FanoutAction =
  | { kind: 'fanout-tab' | 'fanout-field' | 'fanout-adjust'; by: 1 | -1 }
  | { kind: 'fanout-draft'; draft: string }
  | { kind: 'fanout-apply'; value: number }

/** Starts with the cluster size that most tasks use. */
export function openFanout(): FanoutState {
  const settings: FanoutSettings = { target: 0.99, nodes: 25, rounds: 5, loss: 0, model: 'forever' }
  const results = computeResults(settings)
  return { tab: 'Calculator', settings, field: 'target', draft: '', results }
}

export function reduceFanout(state: FanoutState, action: FanoutAction): FanoutState {
  const { field } = state
  switch (action.kind) {
    case 'fanout-tab':
      return { ...state, tab: cycle(fanoutTabs, state.tab, action.by) ?? state.tab }
    case 'fanout-field':
      return { ...state, field: fields[fields.indexOf(field) + action.by] ?? field }
    case 'fanout-adjust':
      return applySettings(state, stepSetting(state.settings, field, action.by))
    case 'fanout-draft':
      return { ...state, draft: action.draft }
    case 'fanout-apply':
      return applySettings(state, { ...state.settings, [field]: action.value })
  }
}

function applySettings(state: FanoutState, settings: FanoutSettings): FanoutState {
  return { ...state, settings, draft: '', results: computeResults(settings) }
}
