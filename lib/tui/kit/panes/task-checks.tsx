import { Box } from 'ink'
import type { CheckDescription } from '../../../course/track/task-sections.ts'
import { describeStatus } from '../../../render/wording/check-wording.ts'
import {
  formatLanguageSuffix,
  formatShortBudgetLabel,
  formatStubLabel,
  formatVerdictLabel,
  getVerdictBadge,
} from '../../../render/wording/verdict-wording.ts'
import type { CheckResult, Report, Verdict } from '../../../report/report.ts'
import { Field } from '../components/text.tsx'
import { type Theme, useTheme } from '../hooks/use-theme.ts'

type CheckListProps = { checks: CheckDescription[]; report?: Report | undefined }

/** Each check with its last result. */
export function CheckList({ checks, report }: CheckListProps) {
  const theme = useTheme()
  const results = report === undefined || report.isStub ? [] : report.checks
  return (
    <Box flexDirection="column" flexShrink={0}>
      {checks.map(({ name, isStar }) => {
        const result = results.find((check) => check.name === name)
        const status = result?.status
        const description = [name, isStar && 'earns a star', result && describeStatus(result)]
          .filter(Boolean)
          .join(', ')
        return (
          <Box key={name} flexDirection="column" aria-label={description}>
            <Field label={getGlyph(status, isStar, theme)}>
              {status === 'failed' && !isStar ? theme.paint('bad', name) : name}
            </Field>
          </Box>
        )
      })}
    </Box>
  )
}

const summaries: { [verdict in Verdict]?: string } = {
  'build-error': 'build failed',
  threw: 'program crashed',
}

export function summarizeChecks(report: Report | undefined, theme: Theme): string {
  return report ? summarizeOutcome(report, theme) + formatLanguageSuffix(report) : 'not graded yet'
}

function summarizeOutcome(report: Report, { paint, symbols }: Theme): string {
  if (report.isStub) return formatStubLabel(report.passedWith)
  if (report.verdict === 'passed') return paint('good', `${symbols.passed} passed`)
  if (report.overBudget)
    return paint('warn', `${symbols.failed} ${formatShortBudgetLabel(report.overBudget)}`)
  const required = report.checks.filter((check) => check.required)
  const failed = required.filter(({ status }) => status === 'failed')
  const { verdict } = report
  const summary =
    verdict === 'violated'
      ? `${failed.length} of ${required.length} failed`
      : (summaries[verdict] ?? formatVerdictLabel(verdict))
  const { glyph, tone } = getVerdictBadge(verdict, symbols)
  return paint(tone, `${glyph} ${summary}`)
}

function getGlyph(status: CheckResult['status'] | undefined, isStar: boolean, { paint, symbols }: Theme) {
  if (isStar) return status === 'passed' ? paint('star', symbols.star) : symbols.noStar
  if (status === 'passed') return paint('good', symbols.passed)
  if (status === 'failed') return paint('bad', symbols.failed)
  return status === 'skipped' ? symbols.skipped : symbols.empty
}
