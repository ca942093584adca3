import { Box, Text } from 'ink'
import type { Hint } from '../../../course/track/task-text.ts'
import type { CheckResult } from '../../../grading/grade/report.ts'
import { sanitize } from '../../text/text.ts'
import { ScrollMarkdown } from '../components/markdown.tsx'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { SelectList } from '../components/select-list.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { listFailedChecks } from '../run/failures.ts'
import { getReport } from '../run/state.ts'
import type { AppState } from '../state.ts'
import { CheckList } from '../task/checks.tsx'
import { isHintRevealed, isSpoiler } from './state.ts'

/** Opens over the task or run screen. */
export function HintsScreen({ state }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  const { task, run, size, hintLevel } = state
  const hint = task?.hints.find(({ level }) => level === hintLevel)
  if (!task || !hint) return null
  const failed = listFailedChecks(run)
  const check = failed.find(({ id }) => hint.checks.includes(id)) ?? failed[0]
  const isLarge = size.columns >= 120 && size.rows >= 34
  const items = task.hints.map((other) => {
    const isRelevant = failed.some(({ id }) => other.checks.includes(id))
    const tags = [
      task.progress.hints.includes(other.level) ? 'seen' : paint('quiet', 'hidden'),
      isSpoiler(other) ? paint('warn', 'solution code') : isRelevant && 'about a failed check',
    ]
    return ` ${other.level}  ${tags.filter(Boolean).join(symbols.separator)}`
  })
  return (
    <Screen title={`${task.task.number} ${task.task.title}`}>
      {check && size.rows >= 20 && (
        <Pane title={check.required ? 'Failed check' : 'Missed star'} height={isLarge ? 10 : 5}>
          <FailedCheck check={check} hasSteps={isLarge} />
        </Pane>
      )}
      <Box flexGrow={1}>
        <Pane title={`Hint ${hint.level} of ${task.hints.length}`} isFocused>
          {isHintRevealed(state) ? <ScrollMarkdown text={hint.text} /> : <Confirmation hint={hint} />}
        </Pane>
        {isLarge && (
          <Box flexDirection="column" width="36%" aria-hidden>
            <Pane title="All hints" height={items.length + 2}>
              <SelectList items={items} selected={hint.level - 1} />
            </Pane>
            <Pane title="Checks">
              <ScrollView>
                <CheckList checks={task.text.checks} report={getReport(run)} />
              </ScrollView>
            </Pane>
          </Box>
        )}
      </Box>
    </Screen>
  )
}

function FailedCheck({ check, hasSteps }: { check: CheckResult; hasSteps: boolean }) {
  const { paint, symbols } = useTheme()
  const glyph = check.required ? symbols.failed : symbols.noStar
  return (
    <ScrollView>
      <Text>{paint(check.required ? 'bad' : 'gold', `${glyph} ${check.name}`)}</Text>
      <Text>{sanitize(check.message)}</Text>
      {hasSteps && (
        <Box marginTop={1} marginLeft={2}>
          <Text>{sanitize(check.chain.join('\n'))}</Text>
        </Box>
      )}
    </ScrollView>
  )
}

function Confirmation({ hint }: { hint: Hint }) {
  const { paint } = useTheme()
  const message = isSpoiler(hint)
    ? paint('warn', 'This hint gives away much of the solution.')
    : "You haven't seen this hint yet."
  return (
    <Box flexDirection="column" flexGrow={1} alignItems="center" justifyContent="center" rowGap={1}>
      <Text>{paint('strong', message)}</Text>
      <Text>
        Press {paint('title', 'enter')} to show it, or {paint('title', 'esc')} to keep trying.
      </Text>
    </Box>
  )
}
