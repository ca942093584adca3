import { Box, Text, useWindowSize } from 'ink'
import { paintCodeSpans } from '../../../render/format/paint.ts'
import { noVerdictGlyph } from '../../../render/format/symbols.ts'
import { formatPath, hardWrap, sanitize } from '../../../render/format/text.ts'
import { renderCause, renderUnusualData } from '../../../render/pictures/explanation/explanation.ts'
import { renderSlip } from '../../../render/pictures/explanation/slip.ts'
import { renderGrowth } from '../../../render/pictures/growth.ts'
import { renderExerciseCommand } from '../../../render/print/report-text.ts'
import { describeVerdict } from '../../../render/wording/verdict-wording.ts'
import { describeFatalError } from '../../../report/report.ts'
import { addSlipToExplanation, addSlipToReport } from '../../../report/slip.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { ScrollView } from '../../kit/components/scroll-view.tsx'
import { Field, Lines } from '../../kit/components/text.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { Why } from '../../kit/panes/why.tsx'
import { CheckResults, Notes } from './checks.tsx'
import { getNameSlip, getReport, type RunState } from './state.ts'

type WhyPaneProps = { run: RunState; baseFolder: string }

/** Explains the failure on display, or summarizes the result if there is none. */
export function WhyPane({ run, baseFolder }: WhyPaneProps) {
  const { why } = run
  if (why === undefined)
    return (
      <Pane title="Result" isFocused>
        <ScrollView>
          <Summary run={run} baseFolder={baseFolder} />
        </ScrollView>
      </Pane>
    )
  return <Why why={{ ...why, explanation: addSlipToExplanation(why.explanation, getNameSlip(run)) }} />
}

/** `glyph` replaces the cross, for something that doesn't fail the task. */
function Failure({ title, message, glyph }: { title: string; message: string; glyph?: string | undefined }) {
  const { paint, symbols } = useTheme()
  const emphasize = (text: string) => paint('strong', paint(glyph ? 'warn' : 'bad', text))
  return (
    <Field
      label={emphasize(glyph ?? symbols.failed)}
    >{`${emphasize(sanitize(title))}\n${paintCodeSpans(sanitize(message), paint)}`}</Field>
  )
}

function Summary({ run, baseFolder }: WhyPaneProps) {
  const theme = useTheme()
  const { paint } = theme
  const style = { ...theme, width: useWindowSize().columns - 4 }
  const { outcome, plannedRuns } = run
  if (outcome.kind === 'error') {
    const title = outcome.isInternal
      ? "Grading failed. This isn't your program's fault."
      : "Grading couldn't start."
    return <Failure title={title} message={outcome.message} />
  }
  const report = getReport(run)
  if (report?.isStub) {
    const file = paint('accent', sanitize(formatPath(report.file, baseFolder)))
    return (
      <Box flexDirection="column" rowGap={1}>
        <Text>{paint('strong', describeVerdict(report))}</Text>
        <Text>{`Write your program in this file. Each save grades it.\n${file}`}</Text>
        <Text>
          Press {paint('title', 'h')} for a hint, or {paint('title', 'esc')} to read the task.
        </Text>
      </Box>
    )
  }
  if (report?.fatalError) {
    const { slip, mistakes } = addSlipToReport(report, getNameSlip(run))
    const message = describeFatalError(report)
    const frame = report.frame ? sanitize(report.frame).trimEnd().split('\n') : []
    const command = renderExerciseCommand(report, { ...style, base: baseFolder })
    const sections = [
      renderCause(mistakes[0], style),
      // A terminal wraps a printed command, but a pane would cut it off.
      command.flatMap((line) => hardWrap(line, style.width)),
      frame.map((line) => (line.startsWith('>') ? paint('strong', line) : line)),
    ]
    return (
      <>
        {mistakes[0]?.unusualData && <Lines lines={[...renderUnusualData(mistakes[0], style), '']} />}
        {slip && <Lines lines={renderSlip(slip, style)} />}
        <Failure
          title={describeVerdict(report)}
          message={message}
          glyph={report.verdict === 'inconclusive' ? noVerdictGlyph : undefined}
        />
        {report.growth && <Lines lines={['', ...renderGrowth(report.growth, style)]} />}
        <Notes report={report} />
        <Lines lines={sections.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []))} />
      </>
    )
  }
  const progress = plannedRuns === 0 ? 'Building the program' : `Grading ${plannedRuns} runs`
  const status = outcome.kind === 'stopped' ? 'Grading was stopped.' : progress
  return (
    <Box flexDirection="column" rowGap={1}>
      <Text>
        {paint(report?.verdict === 'passed' ? 'fresh' : 'strong', report ? describeVerdict(report) : status)}
      </Text>
      <CheckResults run={run} />
    </Box>
  )
}
