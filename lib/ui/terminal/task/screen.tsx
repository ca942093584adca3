import { Box, Text } from 'ink'
import { formatPath, pluralize, sanitize, truncateStart } from '../../text/text.ts'
import { Markdown, ScrollMarkdown } from '../components/markdown.tsx'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { getReport } from '../run/state.ts'
import type { AppState } from '../state.ts'
import { CheckColumns, CheckList, summarizeChecks } from './checks.tsx'
import type { TaskState } from './state.ts'

type LayoutProps = { state: AppState; task: TaskState }

export function TaskScreen({ state }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  const { task, size } = state
  if (!task) return null
  const Layout = size.columns >= 120 && size.rows >= 30 && !state.isScreenReader ? WideLayout : CompactLayout
  const tags = [size.columns >= 80 && task.task.level, task.watching && paint('accent', 'watching')]
  return (
    <Screen
      title={`${task.task.number} ${task.task.title}`}
      status={tags.filter(Boolean).join(symbols.separator)}
    >
      <Layout state={state} task={task} />
    </Screen>
  )
}

/** Uses a single pane, so that every task's overview and checks fit in 80×24. */
function CompactLayout({ state, task }: LayoutProps) {
  const theme = useTheme()
  const { paint, symbols } = theme
  const report = getReport(state.run)
  if (task.isDetailed) return <DetailsPane task={task} />
  const file = sanitize(formatPath(task.file, state.baseFolder))
  return (
    <Pane title={`Edit ${truncateStart(file, state.size.columns - 11, symbols.ellipsis)}`} isFocused>
      <ScrollView>
        <Markdown text={task.text.overview} />
        <Box columnGap={1}>
          <Text>{paint('title', 'Checks') + symbols.separator + summarizeChecks(report, theme)}</Text>
          <Box flexGrow={1} flexBasis={0} height={1} overflowY="hidden" aria-hidden>
            <Text>{paint('quiet', symbols.rule.repeat(state.size.columns))}</Text>
          </Box>
          {task.text.checks.some(({ gold }) => gold) && (
            <Text aria-hidden>{paint('gold', symbols.noStar)} optional</Text>
          )}
        </Box>
        <CheckColumns checks={task.text.checks} report={report} />
      </ScrollView>
    </Pane>
  )
}

function WideLayout({ state, task }: LayoutProps) {
  const theme = useTheme()
  const { paint, symbols } = theme
  const report = getReport(state.run)
  const { attempts, hints } = task.progress
  return (
    <Box flexGrow={1}>
      <Box flexDirection="column" width="60%" minWidth={80} flexShrink={0}>
        {!task.isDetailed && (
          <Pane title="Task" flexGrow={0} flexShrink={0} flexBasis="auto">
            <Markdown text={task.text.overview} />
          </Pane>
        )}
        <DetailsPane task={task} />
      </Box>
      <Box flexDirection="column" flexGrow={1} flexBasis={0}>
        <Pane title="Your program" flexGrow={0} flexShrink={0} flexBasis="auto">
          <Text>{paint('code', sanitize(formatPath(task.file, state.baseFolder)))}</Text>
          <Text>{`${pluralize(attempts, 'attempt')}${symbols.separator}${pluralize(hints.length, 'hint')} used`}</Text>
        </Pane>
        <Pane title={`Checks${symbols.separator}${summarizeChecks(report, theme)}`}>
          <ScrollView>
            <CheckList checks={task.text.checks} report={report} />
          </ScrollView>
          <Text>{paint('gold', symbols.noStar)} optional, earns a star</Text>
        </Pane>
      </Box>
    </Box>
  )
}

function DetailsPane({ task }: { task: TaskState }) {
  return (
    <Pane title="Details" isFocused>
      <ScrollMarkdown text={task.text.details.replace(/^## Details\n/, '')} />
    </Pane>
  )
}
