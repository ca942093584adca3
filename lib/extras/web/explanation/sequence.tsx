import type { CSSProperties, ReactNode } from 'react'
import { formatExactTime } from '../../../common/format.ts'
import { describeDelivery } from '../../../render/wording/arrow.ts'
import { tabulateComparison } from '../../../render/wording/state-comparison.ts'
import { isWrongEvent } from '../../../report/blame.ts'
import type { Arrow, ExplainedEvent, Picture } from '../../../report/explanation.ts'
import type { StateComparison } from '../../../rules/checks/state-comparison.ts'
import { Prose } from '../player/panel.tsx'

type Lifelines = { lifelines: string[] }

const maxLifelines = 6

/** One node needs no lifelines, and too many don't leave room for labels. Without any, the events are a list. */
export function pickLifelines(picture: Picture): string[] {
  const nodes = picture.kind === 'sequence' ? picture.nodes : []
  return nodes.length > 1 && nodes.length <= maxLifelines ? nodes : []
}

const toPercent = (columns: number, lifelines: string[]) =>
  `${((100 * Math.max(0, columns)) / (lifelines.length || 1)).toFixed(2)}%`

/** The style that puts text at a lifeline, or between two. */
function placeText(column: number, lifelines: string[]): CSSProperties {
  return { '--x': toPercent(column, lifelines).replace('%', 'cqw') } as CSSProperties
}

function Lanes({ lifelines, children }: Lifelines & { children: ReactNode }) {
  return (
    <span className="lanes">
      {lifelines.map((node, index) => (
        <span key={node} className="lifeline" style={{ left: toPercent(index, lifelines) }} />
      ))}
      {children}
    </span>
  )
}

export function LifelineHeader({ lifelines }: Lifelines) {
  if (lifelines.length === 0) return null
  return (
    <div className="row" aria-hidden="true">
      <span className="cells heads">
        {lifelines.map((node) => (
          <b key={node}>{node}</b>
        ))}
      </span>
    </div>
  )
}

/** `children` is the control that selects the event. */
export function EventRow({
  event: { at, node = '', kind, text, arrow, changes, comparison },
  lifelines,
  children,
}: Lifelines & { event: ExplainedEvent; children: ReactNode }) {
  const isDrawn =
    arrow && arrow.from !== arrow.to && [arrow.from, arrow.to].every((end) => lifelines.includes(end))
  const sentence = isDrawn ? arrow.remark : text
  const startAt = (owner: string) => placeText(lifelines.indexOf(owner), lifelines)
  return (
    <div className="event">
      {/* biome-ignore lint/a11y/noLabelWithoutControl: the control is `children` */}
      <label className="row">
        {children}
        <span className="time">{formatExactTime(at)}</span>
        <Lanes lifelines={lifelines}>
          {isDrawn && <MessageArrow arrow={arrow} text={text} lifelines={lifelines} />}
          {sentence && (
            <span className={`sentence ${kind}`} style={kind === 'fault' ? undefined : startAt(node)}>
              {isWrongEvent({ kind }) && '✗ '}
              <Prose text={sentence} />
            </span>
          )}
          {changes.map((change, index) => (
            <span key={index} className="change" style={startAt(change.node)}>
              {`${change.node}${change.isVariable ? ':' : ''} ${change.text}`}
            </span>
          ))}
        </Lanes>
      </label>
      {comparison && <Comparison comparison={comparison} />}
    </div>
  )
}

/** A screen reader gets `text` instead of the drawing. */
function MessageArrow({ arrow, text, lifelines }: Lifelines & { arrow: Arrow; text: string }) {
  const from = lifelines.indexOf(arrow.from)
  const to = lifelines.indexOf(arrow.to)
  return (
    <>
      <span
        aria-hidden="true"
        className={`message ${arrow.outcome}`}
        style={placeText((from + to) / 2, lifelines)}
      >
        {[arrow.label, describeDelivery(arrow)].join(' ').trim()}
      </span>
      <span
        role="img"
        aria-label={text}
        className={`arrow ${arrow.outcome} ${from < to ? 'right' : 'left'}`}
        style={{
          marginLeft: toPercent(Math.min(from, to), lifelines),
          width: toPercent(Math.abs(to - from), lifelines),
        }}
      />
    </>
  )
}

/** What each node had when the check failed. */
export function Outcome({ outcome, lifelines }: Lifelines & Pick<Picture & { kind: 'sequence' }, 'outcome'>) {
  if (outcome === undefined || lifelines.length === 0) return null
  return (
    <div className="row">
      <span className="time">{formatExactTime(outcome.at)}</span>
      <span className="cells outcome">
        {lifelines.map((node) => {
          const state = outcome.states.find((other) => other.node === node)
          return (
            <span key={node} className={state && (state.isWrong ? 'badge bad' : 'badge')}>
              {state && <span className="unseen">{`${node} `}</span>}
              {state && `${state.isWrong ? '✗ ' : ''}${state.text}`}
            </span>
          )
        })}
      </span>
    </div>
  )
}

export function Comparison({ comparison }: { comparison: StateComparison }) {
  const { head, rows } = tabulateComparison(comparison)
  return (
    <table className="comparison">
      <thead>
        <tr>
          {head.map((heading) => (
            <th key={heading}>{heading}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ cells: [label, ...cells], note, isWrong }, row) => (
          <tr key={row} className={isWrong ? 'bad' : undefined}>
            <th scope="row">{isWrong ? `✗ ${label}` : label}</th>
            {[...cells, note].map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
