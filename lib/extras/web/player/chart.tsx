import { memo } from 'react'
import type { FrameCell } from '../../../analysis/table/frame.ts'
import { formatMetric } from '../../../common/format.ts'
import { describeCell } from '../../../render/format/cells.ts'
import { timeToPosition } from '../../../render/viewer/timeline.ts'
import { Panel } from './panel.tsx'
import type { PageChart, RunData } from './run-data.ts'
import { getCellClass } from './states.tsx'
import { Band, plotTop, TimePlot, toX } from './time-plot.tsx'

type ChartProps<Kind> = { run: RunData; chart: PageChart & { kind: Kind } }

const linesHeight = 180
const laneHeight = 20
const lineTones = ['accent', 'good dashed']
const describeState = ({ state, status }: FrameCell) => describeCell({ state, status })

export function Chart({ run, chart, at }: ChartProps<string> & { at: number }) {
  const isLines = chart.kind === 'lines'
  const legend = isLines
    ? chart.lines.map(({ label }, index) => ({
        label,
        tone: lineTones[index],
        glyph: index === 0 ? '──' : '╌╌',
      }))
    : [
        ...new Map(
          chart.lanes.flatMap(({ cells }) => cells.map(([, cell]) => [describeState(cell), cell] as const)),
        ),
      ].map(([label, cell]) => ({
        label,
        tone: getCellClass(cell),
        glyph: cell.status === 'correct' ? '──' : '▬',
      }))
  return (
    <Panel name="chart" title={chart.title} note={chart.note}>
      <TimePlot
        run={run}
        at={at}
        label={chart.title}
        height={isLines ? linesHeight : chart.lanes.length * laneHeight}
      >
        {isLines ? <Lines run={run} chart={chart} /> : <StateLanes run={run} chart={chart} />}
      </TimePlot>
      <ul className="legend">
        {legend.map(({ label, tone, glyph }) => (
          <li key={label}>
            <b className={tone}>{glyph}</b> {label}
          </li>
        ))}
      </ul>
    </Panel>
  )
}

const Lines = memo(({ run: { timeline }, chart }: ChartProps<'lines'>) => {
  const toY = (value: number) => Math.round(linesHeight * (1 - Math.min(1, value / chart.maxValue)))
  const toPath = (points: [number, number][]) =>
    points.map(([at, value]) => `H${(timeToPosition(timeline, at) * 1000).toFixed(1)}V${toY(value)}`).join('')
  return (
    <>
      {[0, ...chart.thresholds].map((value) => (
        <g key={value}>
          {value > 0 && (
            <line className="threshold" x2="100%" y1={plotTop + toY(value)} y2={plotTop + toY(value)} />
          )}
          <text x={-12} y={plotTop + toY(value) + 4} textAnchor="end">
            {formatMetric(value)}
          </text>
        </g>
      ))}
      <svg
        y={plotTop}
        height={linesHeight}
        viewBox={`0 0 1000 ${linesHeight}`}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        {chart.lines.map(({ label, points }, index) => (
          <path
            key={label}
            className={`curve ${lineTones[index]}`}
            d={`M0 ${linesHeight}${toPath(points)}H1000`}
          />
        ))}
      </svg>
    </>
  )
})

const StateLanes = memo(({ run: { timeline }, chart }: ChartProps<'lanes'>) =>
  chart.lanes.map(({ node, cells }, lane) => {
    const y = plotTop + (lane + 0.5) * laneHeight
    return (
      <g key={node}>
        <text x={-12} y={y + 4} textAnchor="end">
          {node}
        </text>
        {cells.map(([from, cell], index) => {
          const to = cells[index + 1]?.[0] ?? Infinity
          const height = cell.status === 'correct' ? 2 : 16
          const isWide = timeToPosition(timeline, to) - timeToPosition(timeline, from) > 0.06
          return (
            <g key={from} className={getCellClass(cell)}>
              <Band
                timeline={timeline}
                from={from}
                to={to}
                y={y - height / 2}
                height={height}
                className="state"
              />
              {cell.status !== 'correct' && isWide && (
                <text className="state-name" x={toX(timeline, from)} dx={4} y={y + 4}>
                  {describeState(cell)}
                </text>
              )}
            </g>
          )
        })}
      </g>
    )
  }),
)
