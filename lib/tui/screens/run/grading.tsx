import { Box, Text, useWindowSize } from 'ink'
import { formatShortTime } from '../../../common/format.ts'
import { sanitize, wrapIndented } from '../../../render/format/text.ts'
import { describeConditions } from '../../../render/viewer/run-conditions.ts'
import { getCheckBadge } from '../../../render/wording/check-wording.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Lines } from '../../kit/components/text.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { PropagationTable } from '../../kit/panes/propagation-table.tsx'
import { listChecks } from './checks.tsx'
import { isSameRun } from './failures.ts'
import type { RunState } from './state.ts'
import { describeRerun } from './status.tsx'

/** A shorter window has room only for the checklist. */
const minTableRows = 8

/** The checklist, above a table that plays the finished runs. Every row keeps its place until grading is over. */
export function GradingView({ run }: { run: RunState }) {
  const theme = useTheme()
  const { paint, symbols } = theme
  const { columns, rows } = useWindowSize()
  const { preview, completed } = run
  // The verdict is known before the report, which waits for the debrief.
  const hasPassed = run.earlyVerdict?.verdict === 'passed'
  const checklist = listChecks(run).flatMap(({ name, required, result }) => {
    const pending =
      hasPassed && required
        ? ({ glyph: symbols.passed, label: 'passed', tone: 'good' } as const)
        : ({ glyph: required ? symbols.empty : symbols.noStar, label: '', tone: 'quiet' } as const)
    const { glyph, label, tone } = result ? getCheckBadge(result, symbols) : pending
    const text = tone === 'bad' ? paint('strong', sanitize(name)) : sanitize(name)
    return wrapIndented(` ${paint(tone, glyph || label)} `, text, columns)
  })
  // A learner who is tuning needs only these numbers, and the remaining runs can take many seconds.
  const failure = run.viewer?.focus?.check
  const measurement =
    failure?.required && failure.traffic
      ? wrapIndented(` ${paint('bad', symbols.failed)} `, sanitize(failure.message), columns)
      : []
  const hasTable = preview !== undefined && rows - checklist.length - 4 >= minTableRows
  const position = completed.findIndex((other) => isSameRun(other, preview?.source.plan))
  const isRerun = preview !== undefined && preview.source === run.rerun?.network.trace
  const name = isRerun || position === -1 ? 'The last failing run' : `Run ${position + 1}`
  return (
    <>
      <Box height={1} flexShrink={0} paddingX={1}>
        <Text wrap="truncate">{describeRerun(run, theme)}</Text>
      </Box>
      <Lines lines={checklist} />
      {hasTable && (
        <Pane
          title={`${name} at ${formatShortTime(preview.viewer.at)}${symbols.separator}${describeConditions(preview.source.plan)}`}
        >
          <PropagationTable viewer={preview.viewer} />
        </Pane>
      )}
      {/* A failed run's table has its own headline. */}
      {!(hasTable && preview.viewer.focus) && <Lines lines={measurement} />}
    </>
  )
}
