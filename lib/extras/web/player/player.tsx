import { useEffect } from 'react'
import type { PageElement } from './browser.ts'
import { Chart } from './chart.tsx'
import { ClockBar } from './clock-bar.tsx'
import { HistoryTable } from './history.tsx'
import { Events, Source } from './lists.tsx'
import { Network } from './network.tsx'
import { type RunData, sampleAt } from './run-data.ts'
import { PropagationTable } from './table.tsx'
import { useClock } from './use-clock.ts'

/** Rendered into the page when it's written, and then hydrated by main.tsx, which passes the `explanation` that it follows. */
export function RunPlayer({
  run,
  explanation,
}: {
  run: RunData
  explanation?: PageElement | null | undefined
}) {
  const { steps, events, chart, sources, omissions, status, network, history, table } = run
  const clock = useClock(run)
  const { at, seek } = clock
  useEffect(() => {
    // Unlike "change", this also fires for the event that's already selected. Arrow keys fire it too.
    const follow = ({ target }: { target: { value?: string } }) => {
      const step = Number(target.value)
      if (steps[step]) seek({ at: steps[step].at, step })
    }
    explanation?.addEventListener('click', follow)
    return () => explanation?.removeEventListener('click', follow)
  }, [explanation, steps, seek])
  const reached = steps[clock.step]
  // Once the clock moves on, a step no longer says which node and line are running.
  const step = reached?.at === at ? reached : undefined
  const source = sources.find(({ file }) => file === step?.source?.file) ?? sources[0]
  const line = source?.file === step?.source?.file ? step?.source?.line : undefined
  // A program can fail at the instant it starts.
  const hasDuration = run.timeline.length > 1
  const lastCitation = steps.findLast((other) => other.source?.file === source?.file)?.source
  return (
    <>
      {hasDuration && <ClockBar run={run} clock={clock} status={sampleAt(status, at) ?? ''} />}
      <div className="columns">
        {network && <Network run={run} network={network} at={at} node={step?.node} focus={reached?.focus} />}
        {events.length > 0 && (
          <Events events={events} current={events.findLastIndex((event) => event.at <= at)} />
        )}
      </div>
      {hasDuration && chart && <Chart run={run} chart={chart} at={at} />}
      <div className="columns">
        {history && <HistoryTable history={history} at={at} />}
        {table && <PropagationTable table={table} at={at} node={step?.node} />}
        {source && <Source source={source} current={line} anchor={lastCitation?.line} />}
      </div>
      {omissions.length > 0 && <p className="omissions muted">{omissions.join(' ')}</p>}
    </>
  )
}
