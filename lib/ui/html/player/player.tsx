import { Chart } from './chart.tsx'
import { ClockBar } from './clock-bar.tsx'
import { Events, Source, Steps } from './lists.tsx'
import { Network } from './network.tsx'
import { type RunData, sampleAt } from './run-data.ts'
import { SpaceTime } from './space-time.tsx'
import { PropagationTable } from './table.tsx'
import { useClock } from './use-clock.ts'

/** Rendered into the page when it's written, and then hydrated by main.tsx. */
export function RunPlayer({ run }: { run: RunData }) {
  const { steps, events, chart, sources, omissions } = run
  const clock = useClock(run)
  const { at } = clock
  const reached = steps[clock.step]
  // Once the clock moves on, a step no longer says which node and line are running.
  const step = reached?.at === at ? reached : undefined
  const { status, network, table } = step?.view ?? run
  const source = sources.find(({ file }) => file === step?.source?.file) ?? sources[0]
  const line = source?.file === step?.source?.file ? step?.source?.line : undefined
  // A program can fail at the instant it starts.
  const hasDuration = run.timeline.length > 1
  const lastCitation = steps.findLast((other) => other.source?.file === source?.file)?.source
  const eventList = events.length > 0 && (
    <Events events={events} current={events.findLastIndex((event) => event.at <= at)} />
  )
  return (
    <>
      {hasDuration && <ClockBar run={run} clock={clock} status={sampleAt(status, at) ?? ''} />}
      <div className="columns">
        {steps.length > 0 && (
          <Steps run={run} reached={clock.step} isSelected={step !== undefined} seek={clock.seek} />
        )}
        {network && (
          <Network
            run={run}
            network={network}
            at={at}
            node={step?.node}
            focus={(reached?.view ? step : reached)?.focus}
          />
        )}
        {steps.length === 0 && eventList}
      </div>
      {hasDuration && chart && <Chart run={run} chart={chart} at={at} />}
      {hasDuration && <SpaceTime run={run} at={at} step={step ? clock.step : -1} />}
      <div className="columns">
        {table && <PropagationTable run={run} table={table} at={at} node={step?.node} />}
        {source && <Source source={source} current={line} anchor={lastCitation?.line} />}
        {steps.length > 0 && eventList}
      </div>
      {omissions.length > 0 && (
        <p className="omissions muted">{`To keep this page small: ${omissions.join(' ')}`}</p>
      )}
    </>
  )
}
