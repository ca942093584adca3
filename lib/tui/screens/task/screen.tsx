import { Box, Text } from 'ink'
import { offerPredictionKey } from '../../../course/track/prediction.ts'
import { paintPlain } from '../../../render/format/paint.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import {
  formatPath,
  joinParagraphs,
  pluralize,
  sanitize,
  truncateStart,
  wrap,
} from '../../../render/format/text.ts'
import { renderSteps } from '../../../render/print/check-text.ts'
import {
  describeNewerStub,
  markStarHeadings,
  maxLessonWidth,
  renderProblemOutcome,
  renderProblemTable,
} from '../../../render/print/task-overview.ts'
import type { Report } from '../../../report/report.ts'
import { Markdown, ScrollMarkdown, useMarkdownLines } from '../../kit/components/markdown.tsx'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { ScrollView } from '../../kit/components/scroll-view.tsx'
import { Lines } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { CheckList, summarizeChecks } from '../../kit/panes/task-checks.tsx'
import { getReport } from '../run/state.ts'
import { createProblemLoader, openTask } from './effects.ts'
import { getTaskKeymap } from './keys.ts'
import { type TaskState, taskPages, taskSlot } from './state.ts'

export const taskScreen = defineScreen(taskSlot, {
  View: TaskScreen,
  getKeymap: getTaskKeymap,
  effects: [createProblemLoader],
  opensOn: { 'open-task': openTask },
})

type PageProps = { task: TaskState; report: Report | undefined; width: number }

/** A pane's border and padding. */
const paneFrame = 4

function TaskScreen({ screen: task, state }: ScreenProps<TaskState>) {
  const theme = useTheme()
  const { symbols } = theme
  const { columns } = state.size
  const width = Math.min(columns - paneFrame, maxLessonWidth)
  const report = getReport(task.run)
  const file = sanitize(formatPath(task.file, state.baseFolder))
  const shortFile = truncateStart(file, width - ' Edit  '.length, symbols.ellipsis)
  const { attempts } = task.progress
  const tags = [
    columns >= 100 && task.task.level,
    columns >= 120 && attempts > 0 && pluralize(attempts, 'attempt'),
  ]
  const Page = pages[task.page]
  return (
    <Screen
      title={`${task.task.number} ${task.task.title}`}
      status={tags.filter(Boolean).join(symbols.separator)}
    >
      <Box flexShrink={0} justifyContent="space-between" paddingRight={1}>
        <Tabs names={taskPages} selected={task.page} />
        <Text wrap="truncate">{summarizeChecks(report, theme)}</Text>
      </Box>
      <Pane isFocused>
        <Box flexDirection="column" flexGrow={1} flexBasis={0} width={width}>
          {task.hasOutdatedStub && (
            <Box flexShrink={0} marginBottom={1}>
              <Text>{theme.paint('warn', describeNewerStub(task.task.number))}</Text>
            </Box>
          )}
          <Page task={task} report={report} width={width} />
        </Box>
        <BorderLabel text={`Edit ${shortFile}`} />
      </Pane>
    </Screen>
  )
}

const pages = { Problem: ProblemPage, Idea: IdeaPage, Goal: GoalPage, Details: DetailsPage }

/** A new task opens here, so this page starts with what the learner will build. */
function ProblemPage({ task: { text, problem }, width }: PageProps) {
  const theme = useTheme()
  return (
    <ScrollView>
      <Markdown text={`**${text.opening}**\n\n${text.problem}`} />
      <Lines lines={['', ...renderDemonstration(problem, { ...theme, width })]} />
    </ScrollView>
  )
}

/** The run in which an earlier design falls short. */
function renderDemonstration(problem: TaskState['problem'], style: RenderOptions): string[] {
  const { paint, symbols, width } = style
  if (problem === undefined) return [paint('quiet', `Running it${symbols.ellipsis}`)]
  if (problem.kind === 'error')
    return wrap(paint('warn', `The run isn't available. ${sanitize(problem.message)}`), width)
  const { run } = problem
  const events = run.example
    ? renderProblemTable(run, style)
    : renderSteps(run.failure.steps ?? [], { ...style, paint: paintPlain })
  return joinParagraphs([renderProblemOutcome(run, style), events])
}

function IdeaPage({ task: { text }, width }: PageProps) {
  const idea = text.prediction ? offerPredictionKey(text.idea, 'enter') : text.idea
  const question = useMarkdownLines(idea.split('\n\n').at(-1) ?? '', width)
  return (
    <ScrollView unbrokenRows={question.length}>
      <Markdown text={idea} />
    </ScrollView>
  )
}

function GoalPage({ task: { text }, report }: PageProps) {
  const { paint, symbols } = useTheme()
  // Screen-reader mode has no glyph for a star.
  const legend =
    symbols.noStar !== '' && text.checks.some(({ isStar }) => isStar)
      ? ` (${symbols.noStar} is an optional star)`
      : ''
  return (
    <ScrollView>
      <Markdown text={text.goal} />
      <Lines lines={['', paint('title', 'Checks') + legend]} />
      <CheckList checks={text.checks} report={report} />
    </ScrollView>
  )
}

function DetailsPage({ task, report }: PageProps) {
  const { symbols } = useTheme()
  // Only a passing program earns stars.
  const checks = report?.verdict === 'passed' ? report.checks : []
  const earned = checks.filter(({ status }) => status === 'passed').map(({ name }) => name)
  const details = markStarHeadings(task.text.details, symbols, earned)
  return <ScrollMarkdown text={details.replace(/^## Details\n/, '')} />
}

function BorderLabel({ text }: { text: string }) {
  return (
    <Box marginBottom={-1} flexShrink={0} alignSelf="flex-end">
      <Text wrap="truncate-middle"> {text} </Text>
    </Box>
  )
}
