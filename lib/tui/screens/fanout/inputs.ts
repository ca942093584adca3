import { getMemberlistDefaults } from '../../../demos/fanout/memberlist.ts'
import { type QuantitySpec, readQuantity } from '../../../demos/fanout/quantity.ts'
import { formatMetric } from '../../../render/format/text.ts'
import type { InfectionModel } from '../../../theory/delivery.ts'

/** With an interval, `deadlineMs` takes the place of `rounds`. */
export type NumberField = keyof typeof presets
export type FanoutSettings = Record<NumberField, number> & {
  model: InfectionModel
  preset: 'memberlist' | undefined
}
export type FanoutField = keyof FanoutSettings

/** Zero can be typed, and is only a few key presses from the usual values. */
export const unset = 0

export const fieldLabels: Record<FanoutField, string> = {
  target: 'Target P(all)',
  nodes: 'Nodes (N)',
  rounds: 'Rounds (R)',
  loss: 'Message loss',
  model: 'Nodes send',
  preset: 'Preset',
  fanout: 'Fanout (K)',
  deadlineMs: 'Deadline (ms)',
  maxSends: 'Max sends',
  intervalMs: 'Interval (ms)',
  latencyMs: 'Latency (ms)',
}

const unsetLabels: Partial<Record<NumberField, string>> = {
  fanout: 'smallest',
  intervalMs: 'none',
  latencyMs: 'none',
}

const counts = Array.from({ length: 30 }, (_, index) => index + 1)

/** The values that the arrow keys step through. The first and the last also limit typed numbers. */
const presets = {
  target: [0.5, 0.9, 0.95, 0.99, 0.999, 0.9999, 0.99999, 0.999999],
  nodes: [2, 3, 4, 5, 7, 10, 15, 25, 50, 100, 200, 500, 1000, 10_000, 100_000, 1_000_000],
  rounds: [unset, ...counts],
  loss: [0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5],
  fanout: [unset, ...counts, 40, 50, 100],
  deadlineMs: [unset, 100, 200, 300, 400, 500, 750, 1000, 1500, 2000, 3000, 5000, 10_000, 60_000, 600_000],
  maxSends: [unset, ...counts, 40, 50, 100],
  intervalMs: [unset, 1, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 60_000],
  latencyMs: [unset, 1, 5, 10, 20, 50, 100, 200, 500, 1000, 5000, 60_000],
}

export function adjustSetting(settings: FanoutSettings, field: FanoutField, by: 1 | -1): FanoutSettings {
  if (field === 'model') return { ...settings, model: settings.model === 'once' ? 'forever' : 'once' }
  if (field === 'preset')
    return settings.preset
      ? { ...settings, preset: undefined }
      : {
          ...settings,
          ...getMemberlistDefaults(settings.nodes),
          model: 'forever',
          deadlineMs: settings.intervalMs === unset ? unset : settings.deadlineMs,
          preset: 'memberlist',
        }
  const current = settings[field]
  const next =
    by === 1
      ? presets[field].find((value) => value > current)
      : presets[field].findLast((value) => value < current)
  return next === undefined ? settings : changeSetting(settings, field, next)
}

/** A preset follows the number of nodes, and ends when one of its own values is changed. */
export function changeSetting(settings: FanoutSettings, field: NumberField, value: number): FanoutSettings {
  const changed = { ...settings, [field]: value }
  if (settings.preset === undefined) return changed
  const defaults = getMemberlistDefaults(changed.nodes)
  return field in defaults ? { ...changed, preset: undefined } : { ...changed, ...defaults }
}

export function formatSetting(settings: FanoutSettings, field: FanoutField): string {
  if (field === 'model') return settings.model === 'forever' ? 'every round' : 'once'
  if (field === 'preset') return settings.preset ?? 'none'
  if (field === 'target' || field === 'loss') return `${settings[field]}`
  return settings[field] === unset ? (unsetLabels[field] ?? 'no limit') : formatMetric(settings[field])
}

const quantityKinds: Partial<Record<NumberField, QuantitySpec['kind']>> = {
  target: 'probability',
  loss: 'probability',
  deadlineMs: 'duration',
  intervalMs: 'duration',
  latencyMs: 'duration',
}

/** `nodes` is the value of N in a formula. */
export function parseInput(field: NumberField, text: string, nodes?: number) {
  const kind = quantityKinds[field] ?? 'count'
  const min = Math.min(...presets[field])
  const max = Math.max(...presets[field])
  return readQuantity(text, { kind, min, max }, nodes)
}
