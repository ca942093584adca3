import { Box, Text } from 'ink'
import { noVerdictGlyph } from '../../../format/symbols.ts'
import { pluralize } from '../../../format/text.ts'
import { formatFailureCount, formatShrinkage } from '../../../models/report/check-wording.ts'
import {
  describeEarlyVerdict,
  formatBudgetLabel,
  formatVerdictLabel,
  getVerdictBadge,
  stageLabels,
} from '../../../models/report/verdict-wording.ts'
import { describeConditions } from '../../../models/viewer/run-conditions.ts'
import { formatProblemProgram } from '../../../text/course/task-overview.ts'
import { useBoxSize } from '../../hooks/use-box-size.ts'
import { type Theme, useTheme } from '../../hooks/use-theme.ts'
import type { RunState } from '../../state/run.ts'
import { hasFailed, isSameRun } from '../../state/run-failures.ts'
import { isShrinking } from '../../state/run-reduce.ts'

const spinnerFrameMs = 120
const minLongStatusColumns = 100

export function formatStatus(run: RunState, { paint, symbols }: Theme, columns: number): string {
  const { outcome } = run
  if (outcome.kind === 'stopped') return 'stopped'
  if (outcome.kind === 'problem') return paint('strong', formatProblemProgram(outcome.program))
  if (outcome.kind === 'error') return paint('bad', `${symbols.failed} not graded`)
  if (outcome.kind === 'running') {
    const spinner = symbols.spinner[Math.floor(run.now / spinnerFrameMs) % symbols.spinner.length]
    const progress = paint('accent', `${spinner} ${describeWork(run, columns)}`)
    if (run.earlyVerdict === undefined) return progress
    const { label, tone } = describeEarlyVerdict(run.earlyVerdict)
    return `${paint(tone, label)}${symbols.separator}${progress}`
  }
  const { verdict, stars, checks, isStub, overBudget } = outcome.report
  if (isStub) return paint('strong', 'not started')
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
  if (run.stage) return stageLabels[run.stage]
  if (!isShrinking(run)) return 'grading'
  // During a preview, the footer names the key.
  return run.preview ? 'shrinking' : 'shrinking (any key skips)'
}

/** One glyph per run. If they don't all fit, it's a progress bar that marks the parts with a failure. */
export function RunStrip({
  run: { completed, plannedRuns, hasStoppedEarly, viewer, preview, outcome },
}: {
  run: RunState
}) {
  const { paint, symbols } = useTheme()
  const [ref, { width }] = useBoxSize()
  const shown = completed.findIndex((run) => isSameRun(run, viewer?.network.trace.plan))
  const length = Math.min(width, plannedRuns)
  const firstRunOf = (cell: number) => Math.floor((cell * plannedRuns) / length)
  const glyphs = Array.from({ length }, (_, cell) => {
    const [start, end] = [firstRunOf(cell), firstRunOf(cell + 1)]
    const runs = completed.slice(start, end)
    const finished = runs.some(({ outcome }) => outcome === 'inconclusive')
      ? paint('warn', noVerdictGlyph)
      : paint('good', length < plannedRuns ? symbols.span : symbols.passed)
    const result = end > completed.length ? paint('quiet', symbols.empty) : finished
    const glyph = runs.some(hasFailed) ? paint('bad', symbols.failed) : result
    return start <= shown && shown < end ? paint('selected', glyph) : glyph
  })
  if (plannedRuns === 0) return null
  const legend = `${noVerdictGlyph} undecided `
  const hasLegend =
    completed.some((run) => run.outcome === 'inconclusive' && !hasFailed(run)) &&
    length + legend.length <= width
  const describe = () => {
    if (preview && outcome.kind === 'running') return `${completed.length}/${plannedRuns} done`
    if (preview && hasStoppedEarly) return `stopped after ${pluralize(plannedRuns, 'run')}`
    if (preview || shown === -1) return pluralize(plannedRuns, 'run')
    return `run ${shown + 1}/${plannedRuns}${viewer?.network.trace.plan.shrunkFrom ? ', shrunk' : ''}`
  }
  return (
    <Box flexGrow={1} flexBasis={0} paddingRight={1} columnGap={1}>
      <Box ref={ref} flexGrow={1} flexBasis={0} justifyContent="flex-end">
        <Text wrap="truncate">{(hasLegend ? paint('quiet', legend) : '') + glyphs.join('')}</Text>
      </Box>
      <Text wrap="truncate">{describe()}</Text>
    </Box>
  )
}

/** Says which run Why is about. Shrinking renames the nodes and values of the run that the learner has just watched. */
export function RunLabel({ run: { why } }: { run: RunState }) {
  const { paint } = useTheme()
  const { shrunkFrom, size, scenario, seed } = why?.check ?? {}
  const shrinkage = formatShrinkage(shrunkFrom, size, { isShort: true })
  return (
    <Box flexGrow={1} flexBasis={0} paddingRight={1} justifyContent="flex-end">
      <Text wrap="truncate">
        {paint('quiet', shrunkFrom ? `shrunk ${shrinkage}` : `${scenario}, seed ${seed}`)}
      </Text>
    </Box>
  )
}

/** Playback lags behind grading, so this says which run is playing, and how it ended. */
export function PreviewLine({ run: { preview, completed } }: { run: RunState }) {
  const { paint } = useTheme()
  const position = completed.findIndex((run) => isSameRun(run, preview?.source.plan))
  const run = completed[position]
  if (!preview || !run) return null
  const conditions = describeConditions(preview.source.plan)
  const passed = run.outcome === 'holds' ? `, which ${paint('good', 'passed')}` : ''
  const result = hasFailed(run) ? `, which ${paint('bad', 'failed')}` : passed
  return (
    <Box flexShrink={0} paddingX={1}>
      <Text wrap="truncate">{`${preview.isRepeat ? 'Repeating' : 'Playing'} run ${position + 1}${result}: ${conditions}`}</Text>
    </Box>
  )
}

/** After a save: whether the failing run is fixed, and whether another one fails. */
export function RerunLine({ run: { rerun, previous, completed } }: { run: RunState }) {
  const { paint, symbols } = useTheme()
  if (!rerun) return null
  const describe = () => {
    const { kind } = rerun.network.trace.end
    if (kind !== 'finished')
      return paint(
        'bad',
        `${symbols.failed} The last failing run ${kind === 'threw' ? 'ends with an error' : "doesn't finish"}.`,
      )
    if (rerun.focus) {
      const isSameCheck = rerun.focus.check.id === previous?.focus?.check.id
      const result = isSameCheck ? 'still fails' : 'now fails a different check'
      return paint('bad', `${symbols.failed} The last failing run ${result}.`)
    }
    return completed.some(hasFailed)
      ? paint('warn', 'The last failing run is fixed, but another run fails.')
      : paint('good', `${symbols.passed} The last failing run is fixed.`)
  }
  return (
    <Box flexShrink={0} paddingX={1}>
      <Text>{paint('strong', describe())}</Text>
    </Box>
  )
}
