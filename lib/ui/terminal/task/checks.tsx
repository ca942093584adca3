import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import type { CheckDescription } from '../../../course/track/task-sections.ts'
import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import { type Theme, useTheme } from '../hooks/use-theme.ts'

type CheckListProps = { checks: CheckDescription[]; report?: Report | undefined }

/** Each check with its last result. */
function CheckRows({ checks, report }: CheckListProps) {
  const theme = useTheme()
  return (
    <Box flexDirection="column" flexGrow={1}>
      {checks.map(({ name, gold }) => {
        const status = report?.checks.find((check) => check.name === name)?.status
        const description = [name, gold && 'optional', status].filter(Boolean).join(', ')
        return (
          <Box key={name} columnGap={1} aria-label={description}>
            <Box flexShrink={0}>
              <Text>{getGlyph(status, gold, theme)}</Text>
            </Box>
            <Text>{status === 'failed' && !gold ? theme.paint('bad', name) : name}</Text>
          </Box>
        )
      })}
    </Box>
  )
}

export function CheckList({ checks, report }: CheckListProps) {
  const { paint } = useTheme()
  const optional = checks.filter(({ gold }) => gold)
  return (
    <Box flexDirection="column">
      <CheckRows checks={checks.filter(({ gold }) => !gold)} report={report} />
      {optional.length > 0 && <Text>{paint('strong', '\nOptional, for stars')}</Text>}
      <CheckRows checks={optional} report={report} />
    </Box>
  )
}

/** Two columns, which stack if they don't fit side by side. */
export function CheckColumns({ checks, report }: CheckListProps) {
  if (useIsScreenReaderEnabled()) return <CheckRows checks={checks} report={report} />
  const half = Math.ceil(checks.length / 2)
  return (
    <Box flexWrap="wrap" columnGap={1} marginRight={-1}>
      <CheckRows checks={checks.slice(0, half)} report={report} />
      <CheckRows checks={checks.slice(half)} report={report} />
    </Box>
  )
}

export function summarizeChecks(report: Report | undefined, { paint, symbols }: Theme): string {
  if (!report) return 'not graded yet'
  if (report.verdict === 'passed') return paint('good', `${symbols.passed} passed`)
  const required = report.checks.filter((check) => check.required)
  const failed = required.filter(({ status }) => status === 'failed')
  const problem = report.verdict === 'build-error' ? 'build failed' : 'program crashed'
  const summary = report.verdict === 'violated' ? `${failed.length} of ${required.length} failed` : problem
  return paint('bad', `${symbols.failed} ${summary}`)
}

function getGlyph(status: CheckResult['status'] | undefined, isGold: boolean, { paint, symbols }: Theme) {
  if (isGold) return status === 'passed' ? paint('gold', symbols.star) : symbols.noStar
  if (status === 'passed') return paint('good', symbols.passed)
  if (status === 'failed') return paint('bad', symbols.failed)
  return status === 'skipped' ? symbols.skipped : symbols.empty
}
