import type { SearchSize } from '../../../grading/grade/schedule-plan.ts'
import type { Tone } from '../../text/paint.ts'
import { formatMetric } from '../../text/text.ts'
import { Pane } from '../components/pane.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { TableRow } from '../components/table-row.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import type { ExploreState } from './search.ts'

const widths = [1, 6, 7, 7, 15]

/** The sizes in search order: verified, current, then pending. */
export function SizesPane({ progress, exploration, error }: ExploreState) {
  const { symbols } = useTheme()
  const finished = (exploration ?? progress)?.finished ?? []
  const end = exploration?.end
  const renderRow = ({ nodes, values, faults }: SearchSize, glyph: string, result: string, tone: Tone) => {
    const size = [nodes, values, faults].map(String)
    return (
      <TableRow key={size.join()} cells={[glyph, ...size, result]} widths={widths} tone={tone} alignRight />
    )
  }
  return (
    <Pane title="Sizes">
      <TableRow
        cells={['', 'nodes', 'values', 'faults', 'schedules']}
        widths={widths}
        tone="strong"
        alignRight
      />
      <ScrollView focusRow={Math.max(0, finished.length - 3)}>
        {finished.map((size) => renderRow(size, symbols.passed, formatCount(size.schedules), 'good'))}
        {progress &&
          !end &&
          !error &&
          renderRow(progress.size, symbols.pointer, `${formatMetric(progress.runs)} so far`, 'title')}
        {end?.kind === 'time' && renderRow(end.size, symbols.skipped, 'out of time', 'warn')}
        {end?.kind === 'breaks' && renderRow(end.size, symbols.failed, 'fails', 'bad')}
        {end?.kind === 'broken' && renderRow(end.size, symbols.failed, 'stopped', 'bad')}
        {progress?.pending.map((size) =>
          renderRow(size, symbols.empty, end ? 'not searched' : 'queued', 'quiet'),
        )}
      </ScrollView>
    </Pane>
  )
}

const formatCount = (count: number) => (count < 1e11 ? formatMetric(count) : count.toExponential(2))
