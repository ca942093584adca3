import { Box } from 'ink'
import { formatSearchSize } from '../../../grading/checks/format.ts'
import { renderSearchDetails } from '../../text/exploration-text.ts'
import type { Tone } from '../../text/paint.ts'
import type { RenderOptions } from '../../text/render-options.ts'
import type { Symbols } from '../../text/symbols.ts'
import { pluralize, sanitize, wrap } from '../../text/text.ts'
import { Pane } from '../components/pane.tsx'
import { Paragraph } from '../components/paragraph.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import type { AppState } from '../state.ts'
import type { ExploreState } from './search.ts'
import { SizesPane } from './sizes-pane.tsx'

/** The model checker's progress, then its proof or counterexample. */
export function ExploreScreen({ state: { explore, task, isScreenReader } }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  const { columns } = useWindowSize()
  const { exploration, progress, gradeResult, error } = explore
  const [tone, headline] = summarize(explore, symbols)
  const isDone = Boolean(exploration ?? gradeResult ?? error)
  // A counterexample needs more room than a proof.
  const isWide = columns >= (gradeResult ? 110 : 76) && !isScreenReader
  const total = progress && progress.finished.length + 1 + progress.pending.length
  const status =
    total && isWide ? `${(exploration ?? progress).finished.length} of ${total} sizes verified` : ''
  const renderDetails = (style: RenderOptions) =>
    error ? wrap(sanitize(error), style.width) : renderSearchDetails(task?.task.number ?? '', explore, style)
  return (
    <Screen title={`Explore schedules: task ${task?.task.number}`} status={status}>
      <Pane title={isDone ? 'Result' : 'Searching'} fitsContent>
        <Paragraph>{paint('strong', paint(tone, headline))}</Paragraph>
      </Pane>
      <Box flexGrow={1} flexBasis={0}>
        {(isWide || !isDone) && (
          <Box width={isWide ? 40 : '100%'} aria-hidden>
            <SizesPane {...explore} />
          </Box>
        )}
        {(isWide || isDone) && (
          <Pane title={exploration?.end.kind === 'counterexample' ? 'Counterexample' : 'Details'} isFocused>
            <ScrollText render={renderDetails} />
          </Pane>
        )}
      </Box>
    </Screen>
  )
}

function summarize(
  { exploration, progress, gradeResult, error }: ExploreState,
  symbols: Symbols,
): [Tone, string] {
  const { passed, failed, ellipsis } = symbols
  if (error || exploration?.end.kind === 'error') return ['bad', `${failed} The search couldn't finish.`]
  if (exploration === undefined) {
    if (gradeResult) return ['bad', `${failed} Your program doesn't build.`]
    const activity = progress ? `Trying every schedule with ${formatSearchSize(progress.size)}` : 'Building'
    return ['accent', activity + ellipsis]
  }
  const { end, finished } = exploration
  if (end.kind === 'counterexample')
    return ['bad', `${failed} Found a counterexample with ${formatSearchSize(end.size)}.`]
  if (finished.length === 0) return ['warn', 'Time ran out before any size was verified.']
  const sizes = pluralize(finished.length, 'size')
  if (end.kind === 'timeout') return ['warn', `Time ran out after ${sizes}, with no counterexample so far.`]
  return ['good', `${passed} Every schedule passes at ${sizes}.`]
}
