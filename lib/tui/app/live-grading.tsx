import { Box, type Instance, render, Text, useWindowSize } from 'ink'
import { useEffect, useState } from 'react'
import { formatShortTime } from '../../common/format.ts'
import { sanitize } from '../../render/format/text.ts'
import {
  advancePreview,
  createPreview,
  hasPreviewEnded,
  hasReadableData,
  isWorthPlaying,
  maxLiveEvents,
  type RunPreview,
} from '../../render/viewer/preview.ts'
import type { CheckResult } from '../../report/report.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Pane } from '../kit/components/pane.tsx'
import { Field } from '../kit/components/text.tsx'
import { type Theme, ThemeContext, useTheme } from '../kit/hooks/use-theme.ts'
import { PropagationTable } from '../kit/panes/propagation-table.tsx'
import { adaptForInk } from './terminal.ts'

export type GradingSnapshot = {
  status: string
  /** Set if the status only counts the finished runs. */
  isRunCount?: boolean
  failure?: CheckResult | undefined
  trace?: Trace | undefined
}

const frameMs = 100
/** How long the first runs go without a table. Most failures come that early, and drawing one would delay them. */
const tableDelayMs = 500
const maxHeight = 20

/** Draws the progress of `workbench grade` below the prompt. `clear` erases it, and `show` can be called again. */
export function createLiveGrading(output: NodeJS.WriteStream, theme: Theme, now: () => number) {
  const stdout = adaptForInk(output)
  let ink: Instance | undefined
  let latest: GradingSnapshot | undefined
  let tableDueAt = 0
  let nextFrame: NodeJS.Timeout | undefined
  function cancelFrame(): void {
    clearTimeout(nextFrame)
    nextFrame = undefined
  }
  function draw(): void {
    cancelFrame()
    if (ink === undefined) tableDueAt = now() + tableDelayMs
    const isEarlyRun = latest?.isRunCount && now() < tableDueAt
    const element = (
      <ThemeContext value={theme}>
        {latest && <LiveGrading {...latest} showsTable={!isEarlyRun} />}
      </ThemeContext>
    )
    if (ink) ink.rerender(element)
    else ink = render(element, { stdout, patchConsole: false, maxFps: 240 })
  }
  return {
    show(snapshot: GradingSnapshot) {
      const isNewFailure = snapshot.failure !== latest?.failure
      // Drawing a frame takes longer than most runs do, so runs that only advance the count share one.
      const isRoutine = ink !== undefined && !isNewFailure && snapshot.isRunCount
      latest = snapshot
      if (isRoutine) nextFrame ??= setTimeout(draw, frameMs)
      else draw()
    },
    clear() {
      cancelFrame()
      latest = undefined
      // Unmounting draws a final frame. An empty one takes one row, so move back over it.
      ink?.rerender(null)
      ink?.unmount()
      if (ink) output.moveCursor(0, -1)
      ink = undefined
    },
  }
}

function LiveGrading({ status, failure, trace, showsTable }: GradingSnapshot & { showsTable: boolean }) {
  const { paint, symbols } = useTheme()
  const { rows } = useWindowSize()
  // Ink can't erase a frame that is as tall as the window.
  return (
    <Box flexDirection="column" height={trace ? Math.min(maxHeight, rows - 1) : 1} overflowY="hidden">
      <Box flexDirection="column" flexShrink={0}>
        <Text wrap="truncate">{status}</Text>
        {failure && (
          <Field label={paint('bad', symbols.failed)}>
            {`${paint('strong', failure.name)}\n${sanitize(failure.message)}`}
          </Field>
        )}
      </Box>
      {trace && showsTable && <RunPlayback key={failure?.id} latest={trace} failure={failure} />}
    </Box>
  )
}

/** Runs finish faster than anyone can watch, so this plays one to its end and then skips to the latest. */
function RunPlayback({ latest, failure }: { latest: Trace; failure: CheckResult | undefined }) {
  const [preview, setPreview] = useState<RunPreview>()
  const isPlaying = preview !== undefined && !hasPreviewEnded(preview)
  const isCandidate = latest !== preview?.source && (failure !== undefined || hasReadableData(latest))
  if (isCandidate && isWorthPlaying(latest, isPlaying ? preview : undefined))
    // The failure's message is above the table, so a long run can do without its marks.
    setPreview(createPreview(latest, latest.events.length <= maxLiveEvents ? failure : undefined))
  useEffect(() => {
    if (!isPlaying) return
    const timer = setTimeout(() => setPreview(advancePreview(preview, frameMs)), frameMs)
    return () => clearTimeout(timer)
  }, [isPlaying, preview])
  if (preview === undefined) return null
  return (
    <Pane title={`${preview.source.plan.scenario} at ${formatShortTime(preview.viewer.at)}`}>
      <PropagationTable viewer={preview.viewer} />
    </Pane>
  )
}
