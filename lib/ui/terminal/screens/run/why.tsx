import { Box, type DOMElement, Text } from 'ink'
import { type Ref, useRef, useState } from 'react'
import { formatExactTime } from '../../../../common/format.ts'
import { localizeCommands } from '../../../../course/launcher.ts'
import type { StateComparison } from '../../../../grading/checks/state-comparison.ts'
import type { CheckResult, Diagnosis, Report } from '../../../../grading/report/report.ts'
import { failedChecks } from '../../../../grading/report/report.ts'
import { paintCodeSpans } from '../../../format/paint.ts'
import { noVerdictGlyph } from '../../../format/symbols.ts'
import { formatPath, measureWidth, sanitize } from '../../../format/text.ts'
import { formatShrinkage } from '../../../models/report/check-wording.ts'
import { formatChallengeCommand } from '../../../models/report/commands.ts'
import { crashCheckId } from '../../../models/report/crash-check.ts'
import { describeOutcome } from '../../../models/report/step-outcome.ts'
import { describeVerdict, otherFailureLabel } from '../../../models/report/verdict-wording.ts'
import { getStepIndex, type RunViewerState } from '../../../models/viewer/viewer-state.ts'
import { formatStepTimes } from '../../../text/report/check-text.ts'
import { renderNotes } from '../../../text/report/debrief-text.ts'
import { renderComparison } from '../../../text/table/comparison-view.ts'
import { Pane } from '../../components/pane.tsx'
import { ScrollView } from '../../components/scroll-view.tsx'
import { Field, Lines, Paragraph } from '../../components/text.tsx'
import { useBoxSize } from '../../hooks/use-box-size.ts'
import { type Theme, useTheme } from '../../hooks/use-theme.ts'
import { useWindowSize } from '../../hooks/use-window-size.ts'
import { getActiveTab, getReport, isProblemRun, type RunState } from '../../state/run.ts'
import { getDiagnosis } from '../../state/run-failures.ts'
import { CheckResults } from './checks.tsx'
import { VariableHistory } from './variable-history.tsx'

/** In a window this short, a blank line can push the end of a comparison out of view. */
const crampedRows = 24

type WhyPaneProps = { run: RunState; isFocused: boolean; isSidebar: boolean; baseFolder: string }

/** Explains the failure on display, or summarizes the result if there is none. */
export function WhyPane({ run, isFocused, isSidebar, baseFolder }: WhyPaneProps) {
  const theme = useTheme()
  const { paint } = theme
  const { viewer } = run
  const report = getReport(run)
  const check = viewer?.explanation?.check
  const shrinkage = formatShrinkage(check?.shrunkFrom, check?.size)
  const diagnosis = getDiagnosis(run)
  const stepRef = useRef<DOMElement>(null)
  // The diagnosis stays in view until the learner starts stepping.
  const [steppedCheck, setSteppedCheck] = useState<CheckResult>()
  const isStepping = steppedCheck === check
  if (!isStepping && viewer?.step !== viewer?.explanation?.violation.step) setSteppedCheck(check)
  // A comparison explains more than the advice does, and a small window can't show both.
  const isStateFirst = check?.steps?.some(({ comparison }) => comparison)
  // Shrinking renames the nodes and values of the run that the learner has just watched.
  const title = check?.shrunkFrom
    ? `Why${theme.symbols.separator}a smaller run that fails the same way`
    : 'Why'
  return (
    <Pane title={check ? title : 'Result'} isFocused={isFocused}>
      <ScrollView
        key={`${check?.id} ${check?.scenario} ${check?.seed}`}
        isActive={isFocused}
        selection={{
          ref: stepRef,
          isFollowed: isStepping,
          summary: viewer && summarizeSelectedStep(viewer, theme),
        }}
      >
        {viewer && check && check.id !== crashCheckId ? (
          <>
            <Failure
              title={check.name}
              message={check.message}
              glyph={check.required ? undefined : theme.symbols.noStar}
            />
            {isStateFirst ? <CauseTitle mistake={diagnosis} /> : <LikelyCause run={run} check={check} />}
            <Difference run={run} check={check} baseFolder={baseFolder} />
            <Steps viewer={viewer} selectedRef={stepRef} />
            {report && check.history && <VariableHistory history={check.history} file={report.file} />}
            {isStateFirst && <LikelyCause run={run} check={check} hasTitle={false} />}
            {report && <Notes report={report} />}
            {diagnosis && (
              <Box marginTop={1}>
                <Paragraph>{paint('strong', 'Observed: ') + sanitize(diagnosis.evidence)}</Paragraph>
              </Box>
            )}
            {shrinkage && (
              <Box marginTop={1}>
                <Paragraph>{paint('quiet', `Shrunk ${shrinkage}.`)}</Paragraph>
              </Box>
            )}
            {isSidebar && !isProblemRun(run) && getActiveTab(run) !== 'Checks' && (
              <Box marginTop={1} flexDirection="column">
                <Text>{paint('strong', 'Checks')}</Text>
                <CheckResults run={run} />
              </Box>
            )}
          </>
        ) : (
          <Summary run={run} baseFolder={baseFolder} />
        )}
      </ScrollView>
    </Pane>
  )
}

function summarizeSelectedStep({ explanation, step: index = -1 }: RunViewerState, { paint, symbols }: Theme) {
  const step = explanation?.steps[index]
  if (step === undefined) return undefined
  return `${paint('title', `${symbols.pointer} ${index + 1}.`)} ${paint('strong', sanitize(step.text).replaceAll('\n', ' '))}`
}

function Notes({ report }: { report: Report }) {
  const theme = useTheme()
  return renderNotes(report, { ...theme, width: Infinity }).map((note) => (
    <Paragraph key={note}>{note}</Paragraph>
  ))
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

function CauseTitle({ mistake }: { mistake: Diagnosis | undefined }) {
  const { paint } = useTheme()
  if (!mistake) return null
  return (
    <Box paddingLeft={2}>
      <Paragraph>{paint('title', 'Likely cause: ') + paint('strong', sanitize(mistake.title))}</Paragraph>
    </Box>
  )
}

type LikelyCauseProps = { run: RunState; check: CheckResult | undefined; hasTitle?: boolean }

/** Falls back to the check's rule if no known mistake was detected. */
function LikelyCause({ run, check, hasTitle = true }: LikelyCauseProps) {
  const { paint } = useTheme()
  const mistake = getDiagnosis(run)
  const advice = paintCodeSpans(sanitize(mistake?.fix ?? check?.rule ?? ''), paint)
  if (!advice) return null
  return (
    <Box flexDirection="column" marginTop={1}>
      {hasTitle && <CauseTitle mistake={mistake} />}
      <Box flexDirection="column" paddingLeft={2}>
        <Paragraph>{(mistake ? paint('fresh', 'Fix: ') : paint('title', 'Rule: ')) + advice}</Paragraph>
      </Box>
    </Box>
  )
}

type DifferenceProps = { run: RunState; check: CheckResult | undefined; baseFolder: string }

/** The differences appear with the report's first failure: its fatal error, or else its first failed check. */
function Difference({ run, check, baseFolder }: DifferenceProps) {
  const { paint } = useTheme()
  const report = getReport(run)
  if (!report?.differences) return null
  const { differences, fatalError, file } = report
  if (check?.id !== (fatalError ? undefined : failedChecks(report)[0]?.id)) return null
  const heading = differences.isCorrect
    ? describeVerdict({ ...report, durationMs: 0 })
    : `Differs from ${differences.challenge}:`
  const command = localizeCommands(formatChallengeCommand(differences, formatPath(file, baseFolder)))
  return (
    <Box flexDirection="column" marginTop={1} paddingLeft={2}>
      <Paragraph>{paint('warn', heading)}</Paragraph>
      {differences.rules.map(({ id, message }) => (
        <Field key={id} label="-">
          {sanitize(message)}
        </Field>
      ))}
      {differences.otherFailure && (
        <Paragraph>{`${otherFailureLabel}: ${sanitize(differences.otherFailure)}`}</Paragraph>
      )}
      <Paragraph>{`Test the original: ${paint('accent', command)}`}</Paragraph>
    </Box>
  )
}

function Steps({ viewer, selectedRef }: { viewer: RunViewerState; selectedRef: Ref<DOMElement> }) {
  const { paint, symbols } = useTheme()
  const { rows } = useWindowSize()
  const steps = viewer.explanation?.steps ?? []
  const times = formatStepTimes(steps, formatExactTime)
  // Citing every step would wrap most of them, and push the comparison out of view.
  const hasComparison = viewer.explanation?.check.steps?.some(({ comparison }) => comparison)
  const reached = getStepIndex(viewer) ?? -1
  return steps.map(({ text }, index) => {
    const isSelected = index === viewer.step
    const tone = isSelected ? 'strong' : index > reached && viewer.step === undefined ? 'quiet' : undefined
    const step = viewer.explanation?.check.steps?.[index]
    const source = isSelected || !hasComparison ? step?.source : undefined
    const outcome = step && sanitize(describeOutcome(step, symbols))
    const citation = source ? ` ${paint('quiet', sanitize(`(${source.file}:${source.line})`))}` : ''
    const label = isSelected
      ? paint('title', `${symbols.pointer} ${index + 1}.`)
      : paint('accent', `  ${index + 1}.`)
    const heading = `${label} ${paint('quiet', times[index] ?? '')} `
    return (
      <Box
        key={label}
        ref={index === reached ? selectedRef : null}
        flexDirection="column"
        marginTop={index === 0 && !(hasComparison && rows <= crampedRows) ? 1 : 0}
      >
        <Field label={heading}>{(tone ? paint(tone, sanitize(text)) : sanitize(text)) + citation}</Field>
        {step?.comparison && <Comparison comparison={step.comparison} />}
        {outcome && (
          <Field label="" labelWidth={measureWidth(heading)}>
            {paint('accent', outcome)}
          </Field>
        )}
      </Box>
    )
  })
}

function Comparison({ comparison }: { comparison: StateComparison }) {
  const theme = useTheme()
  const [ref, { width }] = useBoxSize()
  return (
    <Box ref={ref} marginLeft={3} flexDirection="column">
      {width > 0 && <Lines lines={renderComparison(comparison, { ...theme, width })} />}
    </Box>
  )
}

function Summary({ run, baseFolder }: { run: RunState; baseFolder: string }) {
  const { paint } = useTheme()
  const { outcome, plannedRuns } = run
  if (outcome.kind === 'error') {
    const title = outcome.isInternal
      ? "Grading failed. This isn't your program's fault."
      : "Grading couldn't start."
    return <Failure title={title} message={outcome.message} />
  }
  const report = getReport(run)
  if (report?.fatalError) {
    const message = [report.fatalError, ...(report.endedIn?.circumstances ?? [])].join(' ')
    const codeFrame = report.frame && sanitize(report.frame).trimEnd().split('\n')
    const highlight = (line: string) => (line.startsWith('>') ? paint('strong', line) : line)
    return (
      <>
        <Failure
          title={describeVerdict(report)}
          message={message}
          glyph={report.verdict === 'inconclusive' ? noVerdictGlyph : undefined}
        />
        <LikelyCause run={run} check={undefined} />
        <Difference run={run} check={undefined} baseFolder={baseFolder} />
        <Notes report={report} />
        {codeFrame && <Lines lines={['', ...codeFrame.map(highlight)]} />}
      </>
    )
  }
  const progress = plannedRuns === 0 ? 'Building the program' : `Grading ${plannedRuns} runs`
  const status = outcome.kind === 'stopped' ? 'Grading was stopped.' : progress
  const heading = report ? describeVerdict(report) : status
  return (
    <Box flexDirection="column" rowGap={1}>
      <Text>{paint(report?.verdict === 'passed' ? 'fresh' : 'strong', heading)}</Text>
      {(!run.viewer || getActiveTab(run) !== 'Checks') && <CheckResults run={run} />}
    </Box>
  )
}
