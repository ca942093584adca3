import { Box } from 'ink'
import { localizeCommands } from '../../../../course/launcher.ts'
import { getCheckBadge } from '../../../text/report/check-text.ts'
import { sanitize } from '../../../text/text.ts'
import { Field } from '../../components/field.tsx'
import { Pane } from '../../components/pane.tsx'
import { ScrollView } from '../../components/scroll-view.tsx'
import { useTheme } from '../../hooks/use-theme.ts'
import { getReport, type RunState } from '../state.ts'

export function ChecksPane({ run }: { run: RunState }) {
  return (
    <Pane title="Checks" isFocused>
      <ScrollView>
        <CheckResults run={run} isDetailed />
      </ScrollView>
    </Pane>
  )
}

/** Failures come first. During grading a check can fail, but it can't pass until all runs have finished. */
export function CheckResults({ run, isDetailed = false }: { run: RunState; isDetailed?: boolean }) {
  const { paint, symbols } = useTheme()
  const report = getReport(run)
  const results = report?.checks ?? run.completed.flatMap(({ failed }) => failed)
  const rows = (report?.checks ?? run.checks)
    .map(({ id, name }) => ({ id, name, result: results.find((result) => result.id === id) }))
    .sort((a, b) => Number(b.result?.status === 'failed') - Number(a.result?.status === 'failed'))
  const pending = { glyph: symbols.empty, label: 'pending', tone: 'quiet' } as const
  return (
    <Box flexDirection="column" flexShrink={0}>
      {rows.map(({ id, name, result }) => {
        const { glyph, label, tone } = result ? getCheckBadge(result, symbols) : pending
        if (!isDetailed)
          return (
            <Field key={id} label={paint(tone, glyph || label)}>
              {sanitize(name)}
            </Field>
          )
        const message = sanitize(localizeCommands(result?.message ?? ''))
        const lines = [
          paint('strong', sanitize(name)),
          result?.status === 'failed' ? message : paint('quiet', message),
          result?.rule && `Rule: ${result.rule}`,
        ]
        return (
          <Field key={id} label={paint(tone, `${glyph} ${label}`)} labelWidth={10}>
            {lines.filter(Boolean).join('\n')}
          </Field>
        )
      })}
    </Box>
  )
}
