import type { ReactNode } from 'react'
import { formatTime } from '../../../common/format.ts'
import { type Timeline, timeToPosition } from '../../../render/viewer/timeline.ts'
import type { RunData } from './run-data.ts'

/** Plots use percentages for x, so that they stretch with the slider while their text keeps its size. */
export function toX(timeline: Timeline, at: number): string {
  return `${Number((timeToPosition(timeline, at) * 100).toFixed(2))}%`
}

type BandProps = {
  timeline: Timeline
  from: number
  to: number
  y: number
  height: number
  className: string
}

export function Band({ timeline, from, to, ...rest }: BandProps) {
  const width = timeToPosition(timeline, to) - timeToPosition(timeline, from)
  return <rect x={toX(timeline, from)} width={`${(width * 100).toFixed(2)}%`} {...rest} />
}

/** Room above the plot for the names of partitions. */
export const plotTop = 20
const minTickGap = 0.12

type TimePlotProps = {
  run: RunData
  at: number
  label: string
  height: number
  children: ReactNode
}

/** The axis, partitions, failure and cursor that the charts share. */
export function TimePlot({ run, at, label, height, children }: TimePlotProps) {
  const { timeline, partitions, failedAt } = run
  const bottom = plotTop + height
  const getVerticalLine = (time: number) => ({ x1: toX(timeline, time), x2: toX(timeline, time), y2: bottom })
  const ticks = pickTicks(timeline, failedAt)
  // Narrow pages hide every other tick, but never the failure's.
  const majorTick = Math.max(0, ticks.indexOf(failedAt ?? -1))
  let labeledUntil = 0
  return (
    <div className="track">
      <svg className="plot" width="100%" height={bottom + 40} role="img" aria-label={label}>
        {partitions.map(({ name, from, to }) => {
          const start = timeToPosition(timeline, from)
          const hasLabel = labeledUntil <= start && start < 0.85 && start < timeToPosition(timeline, to)
          if (hasLabel) labeledUntil = start + 0.22
          return (
            <g key={`${name} ${from}`}>
              <Band timeline={timeline} from={from} to={to} y={0} height={bottom} className="partition" />
              {hasLabel && (
                <text x={toX(timeline, from)} dx={5} y={13} className="warn">
                  partition
                </text>
              )}
            </g>
          )
        })}
        {ticks.map((time, index) => (
          <g key={time} className={(index + majorTick) % 2 === 1 ? 'tick minor' : 'tick'}>
            <line {...getVerticalLine(time)} y1={plotTop} y2={bottom + 4} />
            <text
              x={toX(timeline, time)}
              y={bottom + 17}
              textAnchor={toX(timeline, time) === '100%' ? 'end' : 'middle'}
            >
              {formatTime(time)}
            </text>
          </g>
        ))}
        <line className="axis" x2="100%" y1={bottom} y2={bottom} />
        <text x="50%" y={bottom + 35} textAnchor="middle">
          simulated time (stretched around events)
        </text>
        {children}
        <Band timeline={timeline} from={at} to={Infinity} y={plotTop} height={height} className="future" />
        {failedAt !== undefined && <line className="failure" {...getVerticalLine(failedAt)} />}
        <line className="cursor" {...getVerticalLine(at)} />
        {failedAt !== undefined && (
          <text className="bad" x={toX(timeline, failedAt)} y={6} textAnchor="middle">
            ▼
          </text>
        )}
      </svg>
    </div>
  )
}

/** The failure always gets a tick, so that a neighbor's label isn't read as its time. */
function pickTicks(timeline: Timeline, failedAt: number | undefined): number[] {
  const ticks: Timeline = []
  for (const keyframe of timeline) {
    // All of startup has the same label.
    if (keyframe.at < 0 && ticks.length > 0) continue
    const isCrowded = keyframe.position - (ticks.at(-1)?.position ?? -1) < minTickGap
    if (keyframe.position === 1 || (!isCrowded && keyframe.position < 1 - minTickGap)) ticks.push(keyframe)
  }
  if (failedAt === undefined) return ticks.map(({ at }) => at)
  const failure = timeToPosition(timeline, failedAt)
  const others = ticks.filter(({ position }) => Math.abs(position - failure) >= minTickGap)
  return [...others.map(({ at }) => at), failedAt].sort((a, b) => a - b)
}
