import { memo } from 'react'
import { formatTime } from '../../../common/format.ts'
import type { ComparisonTable } from '../../models/report/state-comparison.ts'
import { Panel, Prose, Scroller } from './panel.tsx'
import type { PageEvent, PageSource, PlayerClock, RunData } from './run-data.ts'

type StepsProps = { run: RunData; reached: number; isSelected: boolean; seek(clock: PlayerClock): void }

export const Steps = memo(({ run: { steps, sources }, reached, isSelected, seek }: StepsProps) => (
  <Panel name={steps.length > 10 ? 'steps long' : 'steps'} title="Steps">
    <Scroller label="Steps" current={reached}>
      <ol>
        {steps.map(({ at, text, source, outcome, comparison }, step) => {
          const excerpt = sources.find(({ file }) => file === source?.file)
          const code = source && excerpt?.lines[source.line - excerpt.firstLine]?.trim()
          return (
            <li key={step} className={!isSelected && step > reached ? 'muted' : undefined}>
              <button
                type="button"
                className={step === reached ? 'anchor' : undefined}
                aria-current={isSelected && step === reached ? 'step' : undefined}
                onClick={() => seek({ at, step })}
              >
                <span className="number">{step + 1}</span>
                <span className="time">{formatTime(at)}</span>
                <span className="text">
                  <Prose text={text} />
                  {source && (
                    <code className="citation">{`${source.file}:${source.line}  ${code ?? ''}`}</code>
                  )}
                  {outcome && <span className="outcome">{outcome}</span>}
                </span>
              </button>
              {comparison && <Comparison {...comparison} />}
            </li>
          )
        })}
      </ol>
    </Scroller>
  </Panel>
))

export function Comparison({ head, rows }: ComparisonTable) {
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

const eventTones: Partial<Record<PageEvent['kind'], string>> = { loss: 'bad', event: 'warn', network: 'warn' }

export const Events = memo(({ events, current }: { events: PageEvent[]; current: number }) => (
  <Panel name="events" title="Events" caption="Messages, faults and logs">
    <Scroller label="Events" current={current}>
      <ol>
        {events.map(({ at, from, to, kind, text }, index) => (
          <li key={index} aria-current={index === current ? 'time' : undefined} className={eventTones[kind]}>
            <span className="time">{formatTime(at)}</span>
            <span>{from === undefined ? text : `${from} → ${to}  ${text}`}</span>
          </li>
        ))}
      </ol>
    </Scroller>
  </Panel>
))

/** `current` is the highlighted line. Without one, the view scrolls to `anchor`. */
type SourceProps = { source: PageSource; current: number | undefined; anchor?: number | undefined }

export const Source = memo(({ source, current, anchor }: SourceProps) => (
  <Panel name="source" title="Source" caption={source.file}>
    <Scroller label={`Source of ${source.file}`} current={`${source.file}:${current ?? anchor}`}>
      <pre>
        {source.lines.map((text, index) => {
          const line = source.firstLine + index
          return (
            <span
              key={line}
              data-line={line}
              className={line === (current ?? anchor) ? 'anchor' : undefined}
              aria-current={line === current ? 'location' : undefined}
            >
              {text}
            </span>
          )
        })}
      </pre>
    </Scroller>
  </Panel>
))
