import { Box, Spacer, Text } from 'ink'
import type { Report } from '../../../grading/grade/report.ts'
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

type LayoutProps = { task: TaskState; report: Report | undefined; title: string }

export function TaskScreen({ state }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  const { task, size } = state
  if (!task) return null
  const Layout = size.columns >= 120 && size.rows >= 30 && !state.isScreenReader ? WideLayout : CompactLayout
  const file = sanitize(formatPath(task.file, state.baseFolder))
  const title = `Edit ${truncateStart(file, Math.min(size.columns, 80) - 11, symbols.ellipsis)}`
  const { attempts } = task.progress
  const tags = [
    size.columns >= 80 && task.task.level,
    size.columns >= 100 && attempts > 0 && pluralize(attempts, 'attempt'),
    task.watching && paint('accent', 'watching'),
  ]
  return (
    <Screen
      title={`${task.task.number} ${task.task.title}`}
      status={tags.filter(Boolean).join(symbols.separator)}
    >
      {task.isDetailed ? (
        <DetailsPane task={task} />
      ) : (
        <Layout task={task} report={getReport(state.run)} title={title} />
      )}
    </Screen>
  )
}

/** Overviews are written for 78×19 cells, so an 80×24 window has no room for padding or a second pane. */
function CompactLayout({ task, report, title }: LayoutProps) {
  const theme = useTheme()
  const { paint, symbols } = theme
  const { columns } = useWindowSize()
  return (
    <Pane title={title} paddingX={columns < 82 ? 0 : 1} isFocused>
      <ScrollView>
        <Markdown text={task.text.overview} />
        <Box columnGap={1}>
          <Text>{paint('title', 'Checks') + symbols.separator + summarizeChecks(report, theme)}</Text>
          <Box flexGrow={1} flexBasis={0} height={1} overflowY="hidden" aria-hidden>
            <Text>{paint('quiet', symbols.rule.repeat(columns))}</Text>
          </Box>
          <StarLegend task={task} />
        </Box>
        <CheckColumns checks={task.text.checks} report={report} />
      </ScrollView>
    </Pane>
  )
}

function WideLayout({ task, report, title }: LayoutProps) {
  const theme = useTheme()
  return (
    <>
      <Box flexShrink={0}>
        <Pane title={title} width={82}>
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
