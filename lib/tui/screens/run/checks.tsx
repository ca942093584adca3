import { Box, Text } from 'ink'
import { localizeCommands } from '../../../course/launcher.ts'
import { paintCodeSpans } from '../../../render/format/paint.ts'
import { sanitize } from '../../../render/format/text.ts'
import { describeUnfinishedCheck, getCheckBadge } from '../../../render/wording/check-wording.ts'
import type { Report } from '../../../report/report.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { ScrollView } from '../../kit/components/scroll-view.tsx'
import { Field, Paragraph } from '../../kit/components/text.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { renderResultNotes } from './notes.ts'
import { getReport, type RunState } from './state.ts'

/** Lists every check, then gives the details that don't fit in the list. */
export function ChecksPane({ run }: { run: RunState }) {
  const { paint, symbols } = useTheme()
  const results = listChecks(run)
    .flatMap(({ result }) => (result && result.status !== 'passed' ? result : []))
    .sort((a, b) => Number(b.status === 'failed') - Number(a.status === 'failed'))
  const report = getReport(run)
  return (
    <Pane title="Checks" isFocused>
      <ScrollView>
        <CheckResults run={run} hasNotes />
        {results.map((result) => {
          const { glyph, tone } = getCheckBadge(result, symbols)
          const lines = [
            paint(tone === 'bad' ? tone : 'accent', sanitize(result.name)),
            paintCodeSpans(sanitize(localizeCommands(result.message)), paint),
            result.rule && paintCodeSpans(`Rule: ${result.rule}`, paint, 'quiet'),
          ]
          return (
            <Box key={result.id} flexDirection="column" marginTop={1}>
              <Field label={paint(tone, glyph)}>{lines.filter(Boolean).join('\n')}</Field>
            </Box>
          )
        })}
        {report && <Notes report={report} />}
      </ScrollView>
    </Pane>
  )
}

export function Notes({ report }: { report: Report }) {
  const theme = useTheme()
  return renderResultNotes(report, { ...theme, width: Infinity }).map((note) => (
    <Paragraph key={note}>{note}</Paragraph>
  ))
}

export function CheckResults({ run, hasNotes = false }: { run: RunState; hasNotes?: boolean }) {
  const { paint, symbols } = useTheme()
  function getPendingBadge(id: string) {
    const hasHeld = run.completed.some(({ held }) => held.includes(id))
    const liveLabel = hasHeld ? 'held so far' : 'pending'
    const label = run.outcome.kind === 'running' ? liveLabel : describeUnfinishedCheck(hasHeld)
    return { glyph: symbols.empty, label, tone: 'quiet' } as const
  }
  return (
    <Box flexDirection="column" flexShrink={0}>
      {listChecks(run).map(({ id, name, result }) => {
        const { glyph, label, tone } = result ? getCheckBadge(result, symbols) : getPendingBadge(id)
        return (
          <Box key={id} columnGap={2}>
            <Box flexDirection="column" flexGrow={1} flexBasis={0}>
              <Field label={paint(tone, glyph || label)}>
                {tone === 'bad' ? paint('strong', sanitize(name)) : sanitize(name)}
              </Field>
            </Box>
            {hasNotes && <Text>{paint(tone === 'bad' ? tone : 'quiet', label)}</Text>}
          </Box>
        )
      })}
    </Box>
  )
}

/** During grading a check can fail, but it can't pass until all runs have finished. */
export function listChecks(run: RunState) {
  const report = getReport(run)
  const results = report?.checks ?? run.completed.flatMap(({ failed }) => failed)
  return (report?.checks ?? run.checks).map(({ id, name, required }) => ({
    id,
    name,
    required,
    result: results.find((result) => result.id === id),
  }))
}
