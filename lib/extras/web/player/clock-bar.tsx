import type { KeyboardEvent } from 'react'
import { formatTime } from '../../../common/format.ts'
import { findAdjacentKeyframe, positionToTime, timeToPosition } from '../../../render/viewer/timeline.ts'
import { Prose } from './panel.tsx'
import type { RunData } from './run-data.ts'
import { Band, toX } from './time-plot.tsx'
import type { ClockControls } from './use-clock.ts'

export function ClockBar({ run, clock, status }: { run: RunData; clock: ClockControls; status: string }) {
  const { timeline, steps, partitions, failedAt } = run
  const { at, isPlaying, seek, togglePlay } = clock
  const moveByEvent = (direction: 1 | -1) => seek({ at: findAdjacentKeyframe(timeline, at, direction) })

  const step = steps[clock.step]
  const isPastStep = step !== undefined && step.at < at

  /** Before the first step and after the last, the next stop is that end of the run. */
  function moveByStep(direction: 1 | -1) {
    if (steps.length === 0) return moveByEvent(direction)
    const index = direction === -1 && isPastStep ? clock.step : clock.step + direction
    const target = steps[index]
    const end = timeline.at(direction === 1 ? -1 : 0)?.at ?? at
    if (target) seek({ at: target.at, step: index })
    else if (end !== at) seek({ at: end })
  }

  function handleKey(event: KeyboardEvent) {
    const action = {
      ArrowLeft: () => moveByEvent(-1),
      ArrowRight: () => moveByEvent(1),
      ArrowUp: () => moveByStep(-1),
      ArrowDown: () => moveByStep(1),
      ' ': togglePlay,
    }[event.key]
    if (action === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    action()
  }

  const unit = steps.length === 0 ? 'event' : 'step'
  return (
    <div className="card clock">
      <div className="controls">
        <button type="button" className="play" onClick={togglePlay}>
          {isPlaying ? 'Pause' : 'Play'}
        </button>
        <button type="button" aria-label={`Previous ${unit}`} onClick={() => moveByStep(-1)}>
          ‹
        </button>
        <button type="button" aria-label={`Next ${unit}`} onClick={() => moveByStep(1)}>
          ›
        </button>
        <strong className="now">{formatTime(at)}</strong>
        <span className="status">{status}</span>
        <span className="keys">{`On the slider: ←→ event · ${steps.length > 0 ? '↑↓ step · ' : ''}space play`}</span>
      </div>
      {steps.length > 0 && (
        <p className="step">
          <b>
            {step
              ? `${isPastStep ? 'After step' : 'Step'} ${clock.step + 1} of ${steps.length}`
              : 'Before step 1'}
          </b>{' '}
          {!isPastStep && <Prose text={step?.text ?? ''} />}
        </p>
      )}
      <div className="track">
        <svg width="100%" height={24} aria-hidden="true">
          <rect className="rail" width="100%" y={10} height={4} rx={2} />
          {partitions.map(({ name, from, to }) => (
            <Band
              key={`${name} ${from}`}
              timeline={timeline}
              from={from}
              to={to}
              y={9}
              height={6}
              className="outage warn"
            />
          ))}
          {steps.map((stop, index) => (
            <circle key={index} className="stop" cx={toX(timeline, stop.at)} cy={12} r={3.5} />
          ))}
          {failedAt !== undefined && (
            <circle className="stop bad" cx={toX(timeline, failedAt)} cy={12} r={5} />
          )}
        </svg>
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={`${formatTime(at)}. ${status}`}
          min={0}
          max={1}
          step="any"
          value={timeToPosition(timeline, at)}
          onKeyDown={handleKey}
          onChange={({ target }) =>
            seek({ at: positionToTime(timeline, Number((target as { value?: string }).value)) })
          }
        />
      </div>
    </div>
  )
}
