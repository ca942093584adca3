import { useLayoutEffect } from 'react'
import { browser, type PageElement } from './browser.ts'
import { Chart } from './chart.tsx'
import { ClockBar } from './clock-bar.tsx'
import { HistoryTable } from './history.tsx'
import { Events, Source } from './lists.tsx'
import { Network } from './network.tsx'
import { type PageStep, type RunData, sampleAt } from './run-data.ts'
import { PropagationTable } from './table.tsx'
import { useClock } from './use-clock.ts'

const noChoices: PageElement[] = []

/**
 * Rendered into the page when it's written, and again by main.tsx. That passes `choices`, the explanation's radio button
 * for each step. The selected one is always the last step that the clock has reached.
 */
export function RunPlayer({ run, choices = noChoices }: { run: RunData; choices?: PageElement[] }) {
  const { steps, events, chart, sources, omissions, status, network, history, table } = run
  const clock = useClock(
    run,
    choices.findIndex(({ checked }) => checked),
  )
  const { at, seek } = clock
  useLayoutEffect(() => {
    // Unlike "change", this also fires for the event that's already selected. Arrow keys fire it too.
    for (const [step, choice] of choices.entries())
      choice.onclick = () => seek({ at: steps[step]?.at ?? 0, step })
  }, [choices, steps, seek])
  useLayoutEffect(() => selectChoice(choices, clock.step), [choices, clock.step])
  const reached = steps[clock.step]
  // Once the clock moves on, a step no longer says which node and line are running.
  const step = reached?.at === at ? reached : undefined
  const lastId = step ? findLastEventId(steps.slice(clock.step)) : Infinity
  const isReached = (item: { at: number; id?: number | undefined }): boolean =>
    item.at < at || (item.at === at && (item.id ?? Infinity) <= lastId)
  const source = sources.find(({ file }) => file === step?.source?.file) ?? sources[0]
  const line = source?.file === step?.source?.file ? step?.source?.line : undefined
  // A program can fail at the instant it starts.
  const hasDuration = run.timeline.length > 1
  const lastCitation = steps.findLast((other) => other.source?.file === source?.file)?.source
  return (
    <>
      {hasDuration && <ClockBar run={run} clock={clock} status={sampleAt(status, at) ?? ''} />}
      {omissions.length > 0 && <p className="omissions muted">{omissions.join(' ')}</p>}
      <div className="columns">
        {network && <Network run={run} network={network} at={at} node={step?.node} focus={reached?.focus} />}
        {events.length > 0 && <Events events={events} current={events.findLastIndex(isReached)} />}
      </div>
      {hasDuration && chart && <Chart run={run} chart={chart} at={at} />}
      <div className="columns">
        {history && <HistoryTable history={history} current={history.rows.findLastIndex(isReached)} />}
        {table && <PropagationTable table={table} at={at} node={step?.node} />}
        {source && <Source source={source} current={line} anchor={lastCitation?.line} />}
      </div>
    </>
  )
}

/** Several events can share an instant. The first of these steps has reached its own, or else those before the next step's. */
function findLastEventId([step, ...later]: PageStep[]): number {
  const next = later.find(({ at, eventId }) => at === step?.at && eventId !== undefined)
  return step?.eventId ?? (next?.eventId ?? Infinity) - 1
}

/** Each event's code has its own height, so this scrolls to keep the player, which is below it, under the pointer. */
function selectChoice(choices: PageElement[], step: number): void {
  const measure = (): number => choices[0]?.closest('.verdict')?.getBoundingClientRect().bottom ?? 0
  const before = measure()
  for (const [index, choice] of choices.entries()) choice.checked = index === step
  browser.scrollBy(0, measure() - before)
}
