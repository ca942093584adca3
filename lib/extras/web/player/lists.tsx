import { memo } from 'react'
import { formatTime } from '../../../common/format.ts'
import { Panel, Scroller } from './panel.tsx'
import type { PageEvent, PageSource } from './run-data.ts'

const getTone = ({ kind, flight }: PageEvent) =>
  flight?.isDropped ? 'bad' : kind === 'fault' || kind === 'gap' ? 'warn' : undefined

export const Events = memo(({ events, current }: { events: PageEvent[]; current: number }) => (
  <Panel name="events" title="Events" caption="Messages, faults and logs">
    <Scroller label="Events" current={current}>
      <ol>
        {events.map((event, index) => (
          <li key={index} aria-current={index === current ? 'time' : undefined} className={getTone(event)}>
            <span className="time">{formatTime(event.at)}</span>
            <span>{event.text}</span>
          </li>
        ))}
      </ol>
    </Scroller>
  </Panel>
))

/** `current` is the highlighted line. Without one, the view scrolls to `anchor`. */
type SourceProps = { source: PageSource; current: number | undefined; anchor?: number | undefined }

export const Source = memo(({ source, current, anchor }: SourceProps) => (
  <Panel name="source" title="Source" caption={source.file} note={source.note}>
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
