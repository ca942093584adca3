import { Box, Text } from 'ink'
import { sanitize } from '../../../render/format/text.ts'
import { formatProblemTitle } from '../../../render/print/task-overview.ts'
import { isAtEnd } from '../../../render/viewer/playback.ts'
import { formatFailureCount, formatShrinkage } from '../../../render/wording/check-wording.ts'
import {
  describeEarlyVerdict,
  formatBudgetLabel,
  formatLanguageSuffix,
  formatStubLabel,
  formatVerdictLabel,
  getVerdictBadge,
  stageLabels,
} from '../../../render/wording/verdict-wording.ts'
import type { Report } from '../../../report/report.ts'
import { type Theme, useTheme } from '../../kit/hooks/use-theme.ts'
import { formatProgress } from '../../kit/panes/example.tsx'
import type { ExampleState } from '../../kit/store/example-state.ts'
import { hasFailed, isSameRun } from './failures.ts'
import { isShrinking } from './reduce.ts'
import type { RunState } from './state.ts'

const spinnerFrameMs = 120
const minLongStatusColumns = 100

export function formatStatus(run: RunState, theme: Theme, columns: number): string {
  const { outcome } = run
  const { paint, symbols } = theme
  if (outcome.kind === 'stopped') return 'stopped'
  if (outcome.kind === 'problem') return paint('strong', formatProblemTitle(outcome.program))
  if (outcome.kind === 'error') return paint('bad', `${symbols.failed} not graded`)
  if (outcome.kind === 'running') {
    const spinner = symbols.spinner[Math.floor(run.animatedMs / spinnerFrameMs) % symbols.spinner.length]
    const progress = paint('accent', `${spinner} ${describeWork(run, columns)}`)
    if (run.earlyVerdict === undefined) return progress
    const { label, tone } = describeEarlyVerdict(run.earlyVerdict)
    return `${paint(tone, label)}${formatLanguageSuffix(run.earlyVerdict)}${symbols.separator}${progress}`
  }
  return formatVerdict(outcome.report, theme, columns) + formatLanguageSuffix(outcome.report)
}

function formatVerdict(report: Report, { paint, symbols }: Theme, columns: number): string {
  const { verdict, stars, checks, isStub, passedWith, overBudget } = report
  if (isStub) return paint('strong', formatStubLabel(passedWith))
  if (verdict === 'passed')
    return `${paint('fresh', `${symbols.passed} passed`)} ${paint('star', symbols.star.repeat(stars))}`.trim()
  if (overBudget) return paint('strong', paint('warn', `${symbols.failed} ${formatBudgetLabel(overBudget)}`))
  const label =
    verdict === 'violated'
      ? formatFailureCount({ checks }, { isShort: columns < minLongStatusColumns })
      : formatVerdictLabel(verdict)
  const { glyph, tone } = getVerdictBadge(verdict, symbols)
  return paint('strong', paint(tone, `${glyph} ${label}`))
}

function describeWork(run: RunState, columns: number): string {
  if (run.stage === 'debriefing' && columns >= minLongStatusColumns)
    return `${stageLabels.debriefing} (esc skips)`
  // The first build also compiles Go's standard library.
  if (run.stage === 'building' && run.animatedMs >= 3000)
    return `${stageLabels.building} (${Math.floor(run.animatedMs / 1000)} s)`
  if (run.stage) return stageLabels[run.stage]
  if (!isShrinking(run))
    return run.plannedRuns === 0
      ? 'grading'
      : `grading ${String(run.completed.length).padStart(String(run.plannedRuns).length)}/${run.plannedRuns}`
  // During a preview, the footer names the key.
  return run.preview ? 'shrinking' : 'shrinking (any key skips)'
}

/** Says which run is on display. Shrinking renames the nodes and values of the run that the learner has just watched. */
export function RunLabel({ run: { viewer, completed } }: { run: RunState }) {
  if (viewer === undefined) return null
  const { plan } = viewer.network.trace
  const position = completed.findIndex((run) => isSameRun(run, plan))
  const shrinkage = formatShrinkage(plan.shrunkFrom, viewer.focus?.check.size, { isShort: true })
  const parts = plan.shrunkFrom
    ? [`shrunk ${shrinkage}`]
    : [position !== -1 && `run ${position + 1} of ${completed.length}`, plan.scenario]
  return <Label parts={parts} />
}

export function ExampleLabel({ example: { playback } }: { example: ExampleState }) {
  const theme = useTheme()
  return <Label parts={['example', playback && !isAtEnd(playback) && formatProgress(playback, theme)]} />
}

function Label({ parts }: { parts: (string | false | undefined)[] }) {
  const { paint } = useTheme()
  return (
    <Box flexGrow={1} flexBasis={0} paddingRight={1} justifyContent="flex-end">
      <Text wrap="truncate">{paint('quiet', sanitize(parts.filter(Boolean).join(', ')))}</Text>
    </Box>
  )
}

/** After a save: whether the failing run is fixed, and whether another one fails. */
export function describeRerun({ rerun, previous, completed }: RunState, { paint, symbols }: Theme): string {
  if (!rerun) return ''
  const fail = (result: string) => paint('bad', `${symbols.failed} The last failing run ${result}.`)
  const { kind } = rerun.network.trace.end
  const isStorm = rerun.focus?.check.reason === 'message-storm'
  if (kind !== 'finished' && !isStorm) return fail(kind === 'threw' ? 'ends with an error' : "doesn't finish")
  if (rerun.focus)
    return fail(
      rerun.focus.check.id === previous?.focus?.check.id ? 'still fails' : 'now fails a different check',
    )
  return completed.some(hasFailed)
    ? paint('warn', 'The last failing run is fixed, but another run fails.')
    : paint('good', `${symbols.passed} The last failing run is fixed.`)
}
