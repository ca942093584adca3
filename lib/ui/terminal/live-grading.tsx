import { Box, type Instance, render, Text } from 'ink'
import { useEffect, useMemo, useState } from 'react'
import type { CheckResult } from '../../grading/report/report.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { sanitize } from '../format/text.ts'
import { formatShortTime } from '../models/cluster/delivery.ts'
import { buildNetworkView, hasPropagation } from '../models/cluster/network-view.ts'
import { Pane } from './components/pane.tsx'
import { Field } from './components/text.tsx'
import { type Theme, ThemeContext, useTheme } from './hooks/use-theme.ts'
import { useWindowSize } from './hooks/use-window-size.ts'
import { PropagationTable } from './panes/propagation-table.tsx'
import { preserveScrollback } from './terminal.ts'

export type GradingSnapshot = { status: string; failure?: CheckResult | undefined; trace?: Trace | undefined }

const frameMs = 100
const framesPerRun = 8
const maxHeight = 20

/** Draws the progress of `workbench grade` below the prompt. `clear` erases it, and `show` can be called again. */
export function createLiveGrading(output: NodeJS.WriteStream, theme: Theme) {
  const stdout = preserveScrollback(output)
  let ink: Instance | undefined
  return {
    show(snapshot: GradingSnapshot) {
      const element = (
        <ThemeContext value={theme}>
          <LiveGrading {...snapshot} />
        </ThemeContext>
      )
      if (ink) ink.rerender(element)
      else ink = render(element, { stdout, patchConsole: false, maxFps: 240 })
    },
    clear() {
      // Unmounting draws a final frame. An empty one takes one row, so move back over it.
      ink?.rerender(null)
      ink?.unmount()
      if (ink) output.moveCursor(0, -1)
      ink = undefined
    },
  }
}

function LiveGrading({ status, failure, trace }: GradingSnapshot) {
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
      {trace && <RunPlayback key={failure?.id} latest={trace} />}
    </Box>
  )
}

/** Runs finish faster than anyone can watch, so this plays one to its end and then skips to the latest. */
function RunPlayback({ latest }: { latest: Trace }) {
  const [{ trace, frame }, setPlayback] = useState({ trace: latest, frame: 1 })
  const network = useMemo(() => buildNetworkView(trace), [trace])
  const isPlaying = hasPropagation(network) && frame <= framesPerRun
  if (!isPlaying && latest !== trace) setPlayback({ trace: latest, frame: 1 })
  useEffect(() => {
    if (!isPlaying) return
    const timer = setTimeout(setPlayback, frameMs, { trace, frame: frame + 1 })
    return () => clearTimeout(timer)
  }, [isPlaying, trace, frame])
  if (!hasPropagation(network)) return null

  const { changeTimes, end } = network.propagation
  const getTime = (index: number) =>
    index === 0 ? 0 : (changeTimes[Math.ceil((changeTimes.length * index) / framesPerRun) - 1] ?? end)
  return (
    <Pane title={`${trace.plan.scenario} at ${formatShortTime(getTime(frame))}`}>
      <PropagationTable network={network} at={getTime(frame)} since={getTime(frame - 1)} />
    </Pane>
  )
}
