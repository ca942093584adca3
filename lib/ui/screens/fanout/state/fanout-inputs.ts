import { formatMetric } from '../../../format/text.ts'
import type { FanoutSettings } from './fanout-results.ts'

export const fields = ['target', 'nodes', 'rounds', 'loss', 'model'] as const
export type FanoutField = (typeof fields)[number]
export type NumberField = Exclude<FanoutField, 'model'>

export const fieldLabels: Record<FanoutField, string> = {
  target: 'Target P(all)',
  nodes: 'Nodes (N)',
  rounds: 'Rounds (R)',
  loss: 'Message loss',
  model: 'Nodes send',
}

/** The values that the arrow keys step through. The first and the last also limit typed numbers. */
const presets: Record<NumberField, number[]> = {
  target: [0.5, 0.9, 0.95, 0.99, 0.999, 0.9999, 0.99999, 0.999999],
  nodes: [2, 3, 4, 5, 7, 10, 15, 25, 50, 100, 200, 500, 1000],
  rounds: Array.from({ length: 30 }, (_, index) => index + 1),
  loss: [0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5],
}

export function stepSetting(settings: FanoutSettings, field: FanoutField, by: 1 | -1): FanoutSettings {
  if (field === 'model') return { ...settings, model: settings.model === 'once' ? 'forever' : 'once' }
  const current = settings[field]
  const next =
    by === 1
      ? presets[field].find((value) => value > current)
      : presets[field].findLast((value) => value < current)
  return { ...settings, [field]: next ?? current }
}

type ParsedInput = { kind: 'valid'; value: number } | { kind: 'invalid'; message: string }

/** A probability may be typed as 0.999 or as 99.9%, and a count as 1000 or as 1,000. */
export function parseInput(field: NumberField, text: string): ParsedInput {
  const [min, max] = [Math.min(...presets[field]), Math.max(...presets[field])]
  const isProbability = field === 'target' || field === 'loss'
  const pattern = isProbability ? /^\d*\.?\d+%?$/ : /^\d+(,\d{3})*$/
  // Dividing by 100 would turn 99.9% into 0.9990000000000001.
  const value = Number(text.replace('%', 'e-2').replaceAll(',', ''))
  if (pattern.test(text) && value >= min && value <= max) return { kind: 'valid', value }
  const expected = isProbability
    ? `a probability from ${min} to ${max}`
    : `a whole number from ${min} to ${formatMetric(max)}`
  const advice = isProbability ? ' End a percentage with %.' : ''
  return { kind: 'invalid', message: `${fieldLabels[field]} must be ${expected}, not "${text}".${advice}` }
}
