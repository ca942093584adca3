import { memo } from 'react'
import { timeToPosition } from '../../models/playback/timeline.ts'
import { Panel } from './panel.tsx'
import type { PageEvent, RunData } from './run-data.ts'
import { Legend } from './states.tsx'
import { Band, plotTop, TimePlot, toX } from './time-plot.tsx'

const getLaneHeight = ({ lanes }: RunData) => Math.max(16, Math.min(44, Math.floor(280 / lanes.length)))

/** The first lane stands for all clients. */
function toY(run: RunData, name = ''): number {
  return plotTop + (Math.max(0, run.lanes.indexOf(name)) + 0.5) * getLaneHeight(run)
}

export function SpaceTime({ run, at, step }: { run: RunData; at: number; step: number }) {
  const { timeline, lanes, steps, events, failedAt } = run
  const legend = [
    '─• delivered',
    events.some(({ kind }) => kind === 'loss') && '┄× dropped',
    run.outages.length > 0 && '▬ down or paused',
    steps.length > 0 && '① step',
    failedAt !== undefined && '▼ the check fails',
  ]
  const overlay = placeStepMarks(run)
    .toSorted((a, b) => Number(a.index === step) - Number(b.index === step))
    .map(({ at: time, node, index, shift }) => {
      const [x, y] = [toX(timeline, time), node === undefined ? plotTop + 6 : toY(run, node) - 11]
      return (
        <g
          key={index}
          className={index === step ? 'step-mark current' : 'step-mark'}
          transform={`translate(${shift})`}
        >
          <circle cx={x} cy={y} r={9} />
          <text x={x} y={y + 4} textAnchor="middle">
            {index + 1}
          </text>
        </g>
      )
    })
  return (
    <Panel name="space-time" title="Space-time diagram" caption={run.eventsCaption}>
      <TimePlot
        run={run}
        at={at}
        overlay={overlay}
        height={lanes.length * getLaneHeight(run)}
        label="Messages between the nodes over time. The Events list has the same content as text."
      >
        <Lanes run={run} />
      </TimePlot>
      <Legend states={[]} extra={legend.filter((text) => text !== false)} />
    </Panel>
  )
}

const markWidth = 19
/** As a fraction of the timeline. On a phone, marks that are closer would overlap. */
const minMarkGap = 0.05

/** Steps that are close together line up side by side, toward the middle of the plot. `shift` is in pixels. */
function placeStepMarks({ steps, timeline }: RunData) {
  const marks = steps.map(({ at, node }, index) => ({
    at,
    node,
    index,
    position: timeToPosition(timeline, at),
  }))
  return marks.map((mark) => {
    const near = marks.filter(
      ({ node, position }) => node === mark.node && Math.abs(position - mark.position) < minMarkGap,
    )
    const rank = near.indexOf(mark)
    const slots = (near[0]?.position ?? 0) < 0.5 ? rank + 0.6 : rank - near.length + 0.4
    return { ...mark, shift: Math.round(slots * markWidth) }
  })
}

/** Doesn't depend on the clock, so playback never renders it again. */
const Lanes = memo(({ run }: { run: RunData }) => (
  <g className={run.events.length > 100 ? 'dense' : undefined}>
    {run.lanes.map((lane) => (
      <g key={lane}>
        <line className="lifeline" x2="100%" y1={toY(run, lane)} y2={toY(run, lane)} />
        <text x={-12} y={toY(run, lane) + 4} textAnchor="end">
          {lane}
        </text>
      </g>
    ))}
    {run.outages.map(({ node, from, to, state }) => (
      <Band
        key={`${node} ${from} ${state}`}
        timeline={run.timeline}
        from={from}
        to={to}
        y={toY(run, node) - 4}
        height={8}
        className={`outage ${state === 'down' ? 'bad' : 'warn'}`}
      />
    ))}
    {run.events.map(
      (event, index) => event.sentAt !== undefined && <Arrow key={index} run={run} event={event} />,
    )}
  </g>
))

function Arrow({ run, event: { from, to, sentAt = 0, at, kind, text } }: { run: RunData; event: PageEvent }) {
  const [y1, target] = [toY(run, from), toY(run, to)]
  // A message that didn't arrive stops short of the receiver's lifeline.
  const y2 = kind === 'arrival' ? target : Math.round(y1 + (target - y1) * 0.6)
  const x2 = toX(run.timeline, at)
  const isClient = Math.min(y1, target) === toY(run)
  return (
    <g className={`message ${kind === 'loss' ? 'bad' : isClient ? 'muted' : 'accent'}`}>
      <title>{`${from} → ${to}: ${text}`}</title>
      <line x1={toX(run.timeline, sentAt)} y1={y1} x2={x2} y2={y2} />
      {kind === 'arrival' && <circle cx={x2} cy={y2} r={3} />}
      {kind === 'loss' && (
        <text x={x2} y={y2 + 6} fontSize={20} textAnchor="middle">
          ×
        </text>
      )}
    </g>
  )
}
