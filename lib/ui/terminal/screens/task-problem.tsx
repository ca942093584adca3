import { Box, Text } from 'ink'
import type { Canvas } from '../../format/render-options.ts'
import { sanitize } from '../../format/text.ts'
import { renderProblemOutcome } from '../../text/problem-text.ts'
import { renderFinalState } from '../../text/propagation/render.ts'
import { renderSteps } from '../../text/report/check-text.ts'
import type { RunViewerState } from '../../viewer/state.ts'
import { Lines } from '../components/lines.tsx'
import { Markdown } from '../components/markdown.tsx'
import { Plot } from '../components/plot.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { Paragraph } from '../components/text.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { drawPlotIfItFits } from '../panes/network.tsx'
import type { TaskState } from '../state/task.ts'

type ProblemProps = { task: TaskState; textWidth: number; isWide?: boolean }

/** The task's problem, and the run in which an earlier design falls short. */
export function ProblemView({ task: { text, problem }, textWidth, isWide = false }: ProblemProps) {
  const theme = useTheme()
  const { paint, symbols } = theme
  return (
    <ScrollView>
      <Box flexGrow={1} flexDirection={isWide ? 'row' : 'column'} columnGap={2}>
        <Box flexDirection="column" flexShrink={0} width={textWidth} rowGap={1}>
          <Markdown text={text.problem} />
          {problem === undefined && <Text>{paint('quiet', `Running it${symbols.ellipsis}`)}</Text>}
          {problem?.kind === 'error' && (
            <Paragraph>{paint('warn', `The run isn't available. ${sanitize(problem.message)}`)}</Paragraph>
          )}
          {problem?.kind === 'loaded' && (
            <Lines
              lines={[
                ...renderProblemOutcome(problem.run, { ...theme, width: textWidth }),
                ...renderSteps(problem.run.failure.steps ?? [], textWidth),
              ]}
            />
          )}
        </Box>
        {problem?.kind === 'loaded' && <Picture viewer={problem.viewer} />}
      </Box>
    </ScrollView>
  )
}

/** Uses only leftover space: for the table if all of it fits, and otherwise for the network. */
function Picture({ viewer }: { viewer: RunViewerState }) {
  const draw = (canvas: Canvas) => {
    const table = renderFinalState(viewer.network, canvas)
    if (table.length === 0 || table.length > canvas.height) return drawPlotIfItFits(viewer, canvas)
    return table.length < canvas.height ? ['', ...table] : table
  }
  return (
    <Box flexGrow={1} flexBasis={0} aria-hidden>
      <Plot draw={draw} />
    </Box>
  )
}
