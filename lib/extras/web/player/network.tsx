import { useMemo } from 'react'
import { describeCell, explainGlyphs, getGlyph } from '../../../render/format/cells.ts'
import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { timeToPosition } from '../../../render/viewer/timeline.ts'
import { Panel } from './panel.tsx'
import { type PageNetwork, type PageStep, type RunData, sampleAt } from './run-data.ts'
import { getCellClass, Legend } from './states.tsx'

type NetworkProps = { run: RunData; network: PageNetwork; at: number } & Pick<PageStep, 'node' | 'focus'>

/** More cut links than this would hide the nodes, so only those of the topology are drawn. */
const maxExtraCuts = 24
/** How long a dropped message stays marked, as a fraction of the timeline. */
const dropMarkerDuration = 0.04

export function Network({ run, network, at, node: selected, focus }: NetworkProps) {
  const { width, height, radius, nodes } = network
  const positions = new Map(nodes.map((node) => [node.id, node]))
  const sides = sampleAt(run.sides, at) ?? []

  /** A point on the link, from 0 at the edge of the sender's circle to 1 at the receiver's. */
  function locate(from: string, to: string, fraction: number) {
    const a = positions.get(from)
    const b = positions.get(to)
    if (a === undefined || b === undefined || a === b) return undefined
    const margin = (radius + 4) / Math.sqrt((b.x - a.x) ** 2 + (b.y - a.y) ** 2)
    const along = margin + fraction * (1 - 2 * margin)
    return { x: Math.round(a.x + (b.x - a.x) * along), y: Math.round(a.y + (b.y - a.y) * along) }
  }

  function drawLine(from: string, to: string, className: string, fraction = 1) {
    const start = locate(from, to, 0)
    const end = locate(from, to, fraction)
    return start && end && <line className={className} x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
  }

  // Only a step selects a node, so a run without steps follows the last node that the value reached.
  const target = selected ?? network.deliveries.at(-1)?.to
  const path = sampleAt(positions.get(target ?? '')?.path ?? [], at) ?? []

  function drawArrow(from: string, to: string, className: string) {
    const start = locate(from, to, 0)
    const end = locate(from, to, 1)
    if (!start || !end) return null
    const degrees = Math.round((Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI)
    return (
      <g key={`${from} ${to}`} className={className}>
        {drawLine(from, to, 'shaft')}
        <path d="M0 0L-6 -3V3Z" transform={`translate(${end.x} ${end.y}) rotate(${degrees})`} />
      </g>
    )
  }

  const toPosition = (time: number) => timeToPosition(run.timeline, time)
  const messages = run.events.map(({ flight }, index) => {
    if (flight === undefined) return null
    const { from, to, sentAt, endsAt, isDropped } = flight
    const isLost = isDropped && at >= endsAt
    // A partition drops a message at once, so the mark stays for a moment.
    if (at < sentAt || (isLost ? toPosition(at) > toPosition(endsAt) + dropMarkerDuration : at > endsAt))
      return null
    const length = toPosition(endsAt) - toPosition(sentAt)
    const progress = length === 0 || isLost ? 1 : (toPosition(at) - toPosition(sentAt)) / length
    const fraction = isDropped ? progress * 0.3 : progress
    const point = locate(from, to, fraction)
    return (
      point && (
        <g key={index} className={isDropped ? 'packet bad' : 'packet accent'}>
          {drawLine(from, to, 'trail', fraction)}
          {isLost ? (
            <text className="glyph" x={point.x} y={point.y + 5}>
              ×
            </text>
          ) : (
            <circle cx={point.x} cy={point.y} r={Math.max(3, radius / 4)} />
          )}
        </g>
      )
    )
  })
  const symbols = useMemo(() => listSymbols(run, network), [run, network])
  const states = nodes.map((node) => sampleAt(node.states, at) ?? {})
  const description = nodes
    .map(({ id }, index) => `${id} ${describeCell(states[index] ?? {})}`.trim())
    .join(', ')
  return (
    <Panel name="network" title="Network" caption={network.caption} note={network.note}>
      <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={description}>
        {focus && drawLine(focus.from, focus.to, 'focus')}
        {listLinks(run, network, at).map(({ key, a, b, cutMark }) => {
          const middle = cutMark !== '' && locate(a, b, 0.5)
          return (
            <g key={key}>
              {drawLine(a, b, middle ? 'link cut' : 'link')}
              {middle && (
                <text className="cut-mark" x={middle.x} y={middle.y + 5}>
                  {cutMark}
                </text>
              )}
            </g>
          )
        })}
        {network.deliveries.map(
          ({ from, to, at: arrival }) => arrival <= at && drawArrow(from, to, 'delivery'),
        )}
        {path.slice(1).map((to, index) => drawArrow(path[index] ?? '', to, 'delivery selected-path'))}
        {nodes.map(({ id, x, y }, index) => {
          const cell = states[index] ?? {}
          const corner = Math.round(radius * 0.8)
          return (
            <g
              key={id}
              className={`node ${getCellClass(cell) ?? 'muted'} ${cell.state ?? ''}`}
              transform={`translate(${x} ${y})`}
            >
              {selected === id && <circle className="halo" r={radius + 5} />}
              <circle r={radius} />
              <text className="name" dy=".35em" fontSize={Math.round(radius * 0.75)}>
                {id}
              </text>
              <text className="glyph" x={corner} y={-corner} dy=".35em">
                {getGlyph(cell, unicodeSymbols)}
              </text>
              {hasSides(sides) && (
                <text className="side" x={-corner - 3} y={corner + 3} dy=".35em">
                  {'ABC'[sides.findIndex((side) => side.includes(id))]}
                </text>
              )}
            </g>
          )
        })}
        {messages}
      </svg>
      {network.deliveries.length > 0 && (
        <div className="route">{path.length > 1 && `Route to ${target}: ${path.join(' → ')}`}</div>
      )}
      <Legend entries={symbols} />
    </Panel>
  )
}

const hasSides = ({ length }: string[][]) => length === 2 || length === 3

/** The links to draw. `cutMark` has a slash for each blocked direction. */
function listLinks({ partitions }: RunData, { edges }: PageNetwork, at: number) {
  const cuts = new Set(partitions.flatMap(({ from, to, links }) => (from <= at && at < to ? links : [])))
  const links = new Map(edges.map((edge) => [edge.toSorted().join(), edge]))
  for (const cut of cuts.size <= maxExtraCuts && edges.length === 0 ? cuts : []) {
    const edge = cut.split('>') as [string, string]
    links.set(edge.toSorted().join(), edge)
  }
  return [...links].map(([key, [a, b]]) => {
    const directions = Number(cuts.has(`${a}>${b}`)) + Number(cuts.has(`${b}>${a}`))
    return { key, a, b, cutMark: '/'.repeat(directions) }
  })
}

/** The legend's entries for all that is drawn at some time in the run, so that it keeps its size. */
function listSymbols(run: RunData, network: PageNetwork): string[] {
  const isNode = (name: string | undefined) => network.nodes.some(({ id }) => id === name)
  const cutMarks = new Set(
    run.partitions
      .flatMap(({ from, to }) => [from, to])
      .flatMap((at) => listLinks(run, network, at).map(({ cutMark }) => cutMark)),
  )
  const cells = network.nodes.flatMap(({ states }) => states.map(([, cell]) => cell))
  return [
    ...explainGlyphs(cells, unicodeSymbols),
    cells.some(({ status }) => status === 'wrong') && '✗ breaks a rule',
    run.events.some(({ flight }) => flight?.isDropped && isNode(flight.to)) && '× dropped',
    network.deliveries.length > 0 && '─▶ first delivery',
    network.isFullMesh && 'Full mesh: idle links not drawn',
    cutMarks.has('//') && '// cut link',
    cutMarks.has('/') && '/ cut one way',
    run.sides.some(([, sides]) => hasSides(sides)) && 'A, B: sides of the partition',
  ].filter((text) => text !== false)
}
