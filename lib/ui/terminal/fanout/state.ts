import type { ReachChartAxis } from '../../text/epidemic/reach-chart.ts'
import { computeResults, type FanoutResults, type FanoutSettings } from './results.ts'

export type FanoutState = {
  view: 'calculator' | 'formulas' | 'quiz'
  settings: FanoutSettings
  field: keyof FanoutSettings
  results: FanoutResults
  sampleSeed: number
  /** The index of the learner's answer in the quiz. */
  guess: number | undefined
  axis: ReachChartAxis
}

export type FanoutAction =
  | { kind: 'fanout-field' | 'fanout-adjust'; by: 1 | -1 }
  | { kind: 'fanout-sample' | 'fanout-axis' }
  | { kind: 'fanout-view'; view: FanoutState['view'] }
  | { kind: 'fanout-guess'; guess: number }

export const fields = ['nodes', 'rounds', 'loss', 'model', 'fanout'] as const

const allowedValues = {
  nodes: [2, 3, 4, 5, 7, 10, 15, 25, 50, 100, 200, 500, 1000],
  rounds: Array.from({ length: 30 }, (_, index) => index + 1),
  loss: [0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5],
  model: ['forever', 'once'],
  fanout: Array.from({ length: 20 }, (_, index) => index + 1),
}

/** Starts with the cluster size that most tasks use. */
export function openFanout(): FanoutState {
  const settings: FanoutSettings = { nodes: 25, fanout: 3, rounds: 5, loss: 0, model: 'forever' }
  const results = computeResults(settings)
  return { view: 'calculator', settings, field: 'nodes', results, sampleSeed: 1, guess: undefined, axis: 'K' }
}

export function reduceFanout(state: FanoutState, action: FanoutAction): FanoutState {
  const { field } = state
  switch (action.kind) {
    case 'fanout-field':
      return { ...state, field: getAdjacent(fields, field, action.by) }
    case 'fanout-adjust': {
      const value = getAdjacent<unknown>(allowedValues[field], state.settings[field], action.by)
      const settings = { ...state.settings, [field]: value }
      settings.fanout = Math.min(settings.fanout, settings.nodes - 1)
      return { ...state, settings, results: computeResults(settings) }
    }
    case 'fanout-sample':
      return { ...state, sampleSeed: state.sampleSeed + 1 }
    case 'fanout-view':
      return { ...state, view: action.view, guess: undefined, axis: 'K' }
    case 'fanout-guess':
      return { ...state, guess: action.guess }
    case 'fanout-axis':
      return { ...state, axis: state.axis === 'K' ? 'K - ln N' : 'K' }
  }
}

function getAdjacent<T>(values: readonly T[], current: T, by: 1 | -1): T {
  return values[values.indexOf(current) + by] ?? current
}
