import { Box, Spacer, Text } from 'ink'
import type { Report } from '../../../grading/grade/report.ts'
import { unicodeSymbols } from '../../text/symbols.ts'
import { formatPath, pluralize, sanitize, truncateStart } from '../../text/text.ts'
import { Markdown, ScrollMarkdown } from '../components/markdown.tsx'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import { getReport } from '../run/state.ts'
import type { AppState } from '../state.ts'
import { CheckColumns, CheckList, summarizeChecks } from './checks.tsx'
import type { TaskState } from './state.ts'

type LayoutProps = { task: TaskState; report: Report | undefined; fileLabel: string }

export function TaskScreen({ state }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  const { task, size } = state
  if (!task) return null
  const isWide = size.columns >= 120 && size.rows >= 30 && !state.isScreenReader
  const file = sanitize(formatPath(task.file, state.baseFolder))
  const fileLabel = `Edit ${truncateStart(file, Math.min(size.columns, 80) - 11, symbols.ellipsis)}`
  const { attempts } = task.progress
  const tags = [
    size.columns >= 80 && !task.watching && task.task.level,
    size.columns >= 100 && attempts > 0 && pluralize(attempts, 'attempt'),
    task.watching && paint('accent', 'watching'),
  ]
  const title = `${task.task.number} ${task.task.title}`
  const status = tags.filter(Boolean).join(symbols.separator)
  const layout = { task, report: getReport(state.run), fileLabel }
  if (!isWide && !task.isDetailed)
    return <CompactLayout {...layout} title={status ? title + symbols.separator + status : title} />
  return (
    <Screen title={title} status={status}>
      {task.isDetailed ? <DetailsPane task={task} /> : <WideLayout {...layout} />}
    </Screen>
  )
}

/** Overviews need up to 78×20 cells. To fit an 80×24 window, the title and the file name go in the borders. */
function CompactLayout({ task, report, fileLabel, title }: LayoutProps & { title: string }) {
  const theme = useTheme()
  const { paint, symbols } = theme
  const { columns } = useWindowSize()
  return (
    <Pane title={title} paddingX={columns < 82 ? 0 : 1} isFocused>
      <ScrollView>
        <Markdown text={task.text.overview} />
        <Box columnGap={1}>
          <Text>{paint('title', 'Checks') + symbols.separator + summarizeChecks(report, theme)}</Text>
          <Box
            flexGrow={1}
            borderStyle={symbols === unicodeSymbols ? 'single' : 'classic'}
            borderBottom={false}
            borderLeft={false}
            borderRight={false}
            borderDimColor
          />
          <StarLegend task={task} />
        </Box>
        <CheckColumns checks={task.text.checks} report={report} />
      </ScrollView>
      <Box marginBottom={-1} flexShrink={0} alignSelf="flex-end">
        <Text> {fileLabel} </Text>
      </Box>
    </Pane>
  )
}

function WideLayout({ task, report, fileLabel }: LayoutProps) {
  const theme = useTheme()
  return (
    <>
      <Box flexShrink={0}>
        <Pane title={fileLabel} width={82}>
          <Markdown text={task.text.overview} />
        </Pane>
        <Pane title={`Checks${theme.symbols.separator}${summarizeChecks(report, theme)}`}>
          <CheckList checks={task.text.checks} report={report} />
          <Spacer />
          <Box alignSelf="flex-end">
            <StarLegend task={task} />
          </Box>
        </Pane>
      </Box>
      <DetailsPane task={task} />
    </>
  )
}

function StarLegend({ task }: { task: TaskState }) {
  const { paint, symbols } = useTheme()
  if (!task.text.checks.some(({ gold }) => gold)) return null
  return <Text aria-hidden>{paint('gold', symbols.noStar)} optional</Text>
}

function DetailsPane({ task }: { task: TaskState }) {
  return (
    <Pane title="Details" isFocused>
      <ScrollMarkdown text={task.text.details.replace(/^## Details\n/, '')} />
    </Pane>
  )
}
