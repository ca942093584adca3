import type { ReactNode } from 'react'
import { formatBytes, formatNumber, formatObserved } from '../../../common/format.ts'
import { describeDeadline } from '../../../render/wording/deadline.ts'
import type { Picture } from '../../../report/explanation.ts'

type PictureOf<Kind> = Extract<Picture, { kind: Kind }>

/** The picture above the events. A sequence has none, because it's drawn from the events themselves. */
export function Figure({ picture }: { picture: Picture }) {
  switch (picture.kind) {
    case 'sequence':
      return null
    case 'spread':
      return <Spread {...picture} />
    case 'tally':
      return <Tally {...picture} />
    case 'tree':
      return <Tree {...picture} />
  }
}

const toPercent = (fraction: number) => `${(100 * Math.min(1, Math.max(0, fraction))).toFixed(2)}%`

function Rows({ caption, children }: { caption: string; children: ReactNode }) {
  return (
    <div className="figure">
      <h4>{caption}</h4>
      <ul>{children}</ul>
    </div>
  )
}

/** Time runs across, to scale. A row's bar starts when its nodes have the value. */
function Spread({ value, record, from, to, limitAt, rows, partitions }: PictureOf<'spread'>) {
  const toX = (at: number) => toPercent((at - from) / (to - from || 1))
  const span = (start: number, end: number) => ({ left: toX(start), right: `calc(100% - ${toX(end)})` })
  const caption = [
    `The spread of ${formatObserved({ value, record })}`,
    limitAt !== undefined && `the dashed line is ${describeDeadline(limitAt, { from, partitions })}`,
    partitions.length > 0 && 'shading is a partition',
  ]
  return (
    <Rows caption={caption.filter(Boolean).join(' · ')}>
      {rows.map(({ label, arrivesAt, note, isWrong }) => (
        <li key={label} className={isWrong ? 'bars bad' : 'bars'}>
          <span>{isWrong ? `✗ ${label}` : label}</span>
          <span className="scale">
            {partitions.map((partition, index) => (
              <span key={index} className="shade" style={span(partition.from, partition.to)} />
            ))}
            {arrivesAt !== undefined && <span className="bar" style={span(arrivesAt, to)} />}
            {limitAt !== undefined && <span className="limit" style={{ left: toX(limitAt) }} />}
          </span>
          <span>{note}</span>
        </li>
      ))}
    </Rows>
  )
}

function Tally({ caption, unit, rows }: PictureOf<'tally'>) {
  const most = Math.max(1, ...rows.map(({ count }) => count))
  return (
    <Rows caption={caption}>
      {rows.map(({ label, count, note }, index) => (
        <li key={index} className="bars">
          <span>{label}</span>
          <span className="scale">
            {count > 0 && <span className="bar" style={{ width: toPercent(count / most) }} />}
          </span>
          <span>
            <b>{unit === 'bytes' ? formatBytes(count) : formatNumber(count)}</b> {note}
          </span>
        </li>
      ))}
    </Rows>
  )
}

/** Each row lists a node's children. Those that have children of their own get a row below it. */
function Tree({ caption, rows }: PictureOf<'tree'>) {
  return (
    <Rows caption={caption}>
      {rows.map(({ path, depth, children, note, isWrong }, index) => (
        <li
          key={index}
          className={isWrong ? 'branch bad' : 'branch'}
          style={{ marginLeft: `${Math.min(depth, 12)}em` }}
        >
          {`${depth > 0 ? '└ ' : ''}${isWrong ? '✗ ' : ''}`}
          {[...path, ...(children.length > 0 ? [children.join(' ')] : [])].join(' → ')}
          {note && <em>{` (${note})`}</em>}
        </li>
      ))}
    </Rows>
  )
}
