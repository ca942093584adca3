import { Text } from 'ink'
import type { SearchSize } from '../../../grading/grade/schedule-plan.ts'
import type { Tone } from '../../text/paint.ts'
import { formatTable, type TableColumn } from '../../text/table.ts'
import { formatMetric } from '../../text/text.ts'
import { Pane } from '../components/pane.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import type { ExploreState } from './search.ts'

const columns: TableColumn[] = [
  { heading: '' },
  { heading: 'nodes', align: 'right' },
  { heading: 'values', align: 'right' },
  { heading: 'faults', align: 'right' },
  { heading: 'schedules', align: 'right', width: 14 },
]

/** The sizes in search order: verified, current, then pending. */
export function SizesPane({ progress, exploration, error }: ExploreState) {
  const theme = useTheme()
  const { passed, failed, skipped, pointer, empty } = theme.symbols
  const finished = (exploration ?? progress)?.finished ?? []
  const end = exploration?.end
  const toRow = ({ nodes, values, faults }: SearchSize, glyph: string, result: string, tone: Tone) =>
    [glyph, nodes, values, faults, result].map((cell) => theme.paint(tone, String(cell)))
  const rows = finished.map((size) => toRow(size, passed, formatCount(size.schedules), 'good'))
  if (end?.kind === 'timeout') rows.push(toRow(end.size, skipped, 'out of time', 'warn'))
  else if (end && end.kind !== 'complete') rows.push(toRow(end.size, failed, 'failed', 'bad'))
  else if (progress && !end && !error)
    rows.push(toRow(progress.size, pointer, `${formatMetric(progress.runs)} so far`, 'title'))
  for (const size of progress?.pending ?? [])
    rows.push(toRow(size, empty, end || error ? 'not searched' : 'queued', 'quiet'))
  const [header, ...lines] = formatTable({ columns, rows, gap: 1 }, theme)
  return (
    <Pane title="Sizes">
      <Text>{header}</Text>
      <ScrollText render={() => lines} focusRow={finished.length} />
    </Pane>
  )
}

const formatCount = (count: number) => (count < 1e11 ? formatMetric(count) : count.toExponential(2))
