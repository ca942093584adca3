import { Fragment } from 'react'
import { layOutFunction } from '../../../render/pictures/explanation/calls.ts'
import type { CallExcerpt, ExcerptFunction, Explanation } from '../../../report/explanation.ts'
import type { SyntaxToken } from '../../../runtime/program/code-recording.ts'
import { Scroller } from '../player/panel.tsx'
import { Figure } from './figures.tsx'
import { EventRow, LifelineHeader, Outcome, pickLifelines } from './sequence.tsx'

/**
 * The picture, the events and the selected event's code. The events are radio buttons named `group`, so the arrow keys
 * move through them and CSS shows the code, without a script.
 */
export function ExplanationView({ explanation, group }: { explanation: Explanation; group: string }) {
  const { picture, events, opensOn } = explanation
  const lifelines = pickLifelines(picture)
  const hasCode = events.some(({ calls }) => calls)
  return (
    <>
      <Figure picture={picture} />
      <div
        className={hasCode ? 'explanation has-code' : 'explanation'}
        role="radiogroup"
        aria-label="Events"
        style={{ gridTemplateRows: `repeat(${events.length + 2}, auto) 1fr` }}
      >
        <LifelineHeader lifelines={lifelines} />
        {events.map((event, index) => (
          <Fragment key={index}>
            <EventRow event={event} lifelines={lifelines}>
              <input type="radio" name={group} value={index} defaultChecked={index === opensOn} />
            </EventRow>
            {hasCode && (
              <div className="excerpt">
                {event.calls?.map((call, position) => (
                  <Call key={position} {...call} />
                ))}
                <p className="aside">
                  {event.calls ? 'A bar marks the lines that ran.' : 'No code for this event.'}
                </p>
              </div>
            )}
          </Fragment>
        ))}
        {picture.kind === 'sequence' && <Outcome outcome={picture.outcome} lifelines={lifelines} />}
      </div>
    </>
  )
}

function Call({ title, functions, keyLine }: CallExcerpt) {
  return (
    <>
      <h4>{title}</h4>
      <Scroller label={title}>
        {functions.map((code, index) => (
          <Fragment key={index}>
            <p className="aside">{code.file === functions[index - 1]?.file ? '┆' : code.file}</p>
            {code.isFolded ? (
              <details>
                <summary>
                  <code>{code.lines[0]?.text.trim()} …</code> from the stub
                </summary>
                <FunctionLines code={code} keyLine={keyLine.line} />
              </details>
            ) : (
              <FunctionLines code={code} keyLine={keyLine.line} />
            )}
          </Fragment>
        ))}
      </Scroller>
    </>
  )
}

function FunctionLines({ code, keyLine }: { code: ExcerptFunction; keyLine: number }) {
  const { lines } = layOutFunction(code, keyLine)
  const indent = Math.min(...lines.filter(({ text }) => text.trim()).map(({ text }) => text.search(/\S/)))
  return lines.map(({ line, text, tokens, hasRun, notes, omission }) => (
    <Fragment key={line}>
      {omission && <p className="aside">{omission}</p>}
      <div className={hasRun ? 'line ran' : 'line'} data-line={line}>
        <Highlighted text={text} tokens={tokens} indent={indent} />
        {notes.length > 0 && <em>{notes.join(' · ')}</em>}
      </div>
    </Fragment>
  ))
}

function Highlighted({ text, tokens, indent }: { text: string; tokens: SyntaxToken[]; indent: number }) {
  const slice = (from = 0, to = text.length) => text.slice(Math.max(from, indent), to)
  return (
    <code>
      {tokens.map(({ kind, from, to }, index) => (
        <Fragment key={index}>
          {slice(tokens[index - 1]?.to, from)}
          <span className={kind}>{slice(from, to)}</span>
        </Fragment>
      ))}
      {slice(tokens.at(-1)?.to)}
    </code>
  )
}
