import type { PropagatedValue } from '../../../analysis/propagation/propagation.ts'
import { abbreviateValue } from '../../../common/abbreviate.ts'
import { formatObserved } from '../../../common/format.ts'
import { truncate } from '../../../render/format/text.ts'
import type { TimeSeries } from '../player/run-data.ts'

export function sortTimes(times: number[]): number[] {
  return [...new Set(times)].filter(Number.isFinite).sort((a, b) => a - b)
}

/** Evaluates a view model at the start of the run and at each of `times`. */
export function sampleSeries<T>(times: number[], evaluate: (at: number) => T): TimeSeries<T> {
  const series: TimeSeries<T> = []
  const sorted = sortTimes([0, ...times])
  // The first sample also stands for all earlier times, and the clock can go back into startup.
  if (times.some((at) => at <= 0)) sorted.unshift((sorted[0] ?? 0) - 1)
  for (const at of sorted) {
    const value = evaluate(at)
    if (JSON.stringify(series.at(-1)?.[1]) !== JSON.stringify(value)) series.push([at, value])
  }
  return series
}

/** A program controls the length of its values and logs. */
export function clip(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : truncate(text.slice(0, maxLength * 2), maxLength, '…')
}

export function formatValueName(value: PropagatedValue): string {
  return abbreviateValue(formatObserved(value), 40)
}
