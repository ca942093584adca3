import { Box, Text } from 'ink'
import { formatExactTime } from '../../../common/format.ts'
import { isSpoiler, listHintsFor, listSeenHints } from '../../../course/track/next-hint.ts'
import { formatHintTitle, type Hint } from '../../../course/track/task-text.ts'
import { sanitize } from '../../../render/format/text.ts'
import type { CheckResult } from '../../../report/report.ts'
import { ScrollMarkdown } from '../../kit/components/markdown.tsx'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollView } from '../../kit/components/scroll-view.tsx'
import { SelectList } from '../../kit/components/select-list.tsx'
import { Field } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { CheckList } from '../../kit/panes/task-checks.tsx'
import { listFailedChecks } from '../run/failures.ts'
import { getReport } from '../run/state.ts'
import { getOpenTask } from '../task/state.ts'
import { showHint } from './effects.ts'
import { getHintKeymap } from './keys.ts'
import { type HintsState, hintsSlot } from './state.ts'

export const hintsScreen = defineScreen(hintsSlot, {
  View: HintsScreen,
  getKeymap: getHintKeymap,
  opensOn: { hint: showHint },
})

function HintsScreen({ screen, state }: ScreenProps<HintsState>) {
  const { paint } = useTheme()
  const { size } = state
  const task = getOpenTask(state)
  const { run, hints } = task
  const position = hints.findIndex(({ level }) => level === screen.level)
  const hint = hints[position]
  if (!hint) return null
  const failed = listFailedChecks(run)
  const check = failed.find((other) => listHintsFor(hints, other).includes(hint)) ?? failed[0]
  const isLarge = size.columns >= 120 && size.rows >= 34
  const seen = listSeenHints(hints, task.progress.hints)
  const topics = [...new Set(hints.map(({ topic }) => topic))]
  const items = topics.map((topic) => {
    const count = (among: Hint[]) => among.filter((other) => other.topic === topic).length
    const item = ` ${count(seen)}/${count(hints)} ${topic}`
    return count(seen) > 0 ? item : paint('quiet', item)
  })
  const earlier = hints
    .slice(0, position)
    .filter((other) => isLarge && other.topic === hint.topic && seen.includes(other))
    .map(({ step, text }) => `## The ${step}\n\n${text}`)
  const text = [hint.text, ...earlier.toReversed()].join('\n\n')
  return (
    <Screen title={`${task.task.number} ${task.task.title}`}>
      {check && size.rows >= 20 && (
        <Pane title={check.required ? 'Failed check' : 'Missed star'} height={isLarge ? 9 : 5}>
          <FailedCheck check={check} hasSteps={isLarge} />
        </Pane>
      )}
      <Box flexGrow={1}>
        <Pane title={`Hint: ${formatHintTitle(hint)}`} isFocused>
          {seen.includes(hint) ? <ScrollMarkdown text={text} /> : <Confirmation hint={hint} />}
        </Pane>
        {isLarge && (
          <Box flexDirection="column" width="36%" aria-hidden>
            <Pane title="Hints seen" height={items.length + 2}>
              <SelectList items={items} selected={topics.indexOf(hint.topic)} />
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
      <Text>{paint(check.required ? 'bad' : 'star', `${glyph} ${check.name}`)}</Text>
      <Text>{sanitize(check.message)}</Text>
      {hasSteps &&
        check.steps?.map(({ at, text }) => (
          <Field key={at + text} label={paint('quiet', formatExactTime(at).padStart(10))} labelWidth={11}>
            {sanitize(text)}
          </Field>
        ))}
    </ScrollView>
  )
}

function Confirmation({ hint }: { hint: Hint }) {
  const { paint } = useTheme()
  const message = isSpoiler(hint)
    ? paint('warn', 'This hint gives away code from the solution.')
    : "You haven't seen this hint yet."
  return (
    <Box flexDirection="column" flexGrow={1} alignItems="center" justifyContent="center" rowGap={1}>
      <Text>{paint('strong', message)}</Text>
      <Text>
        Press {paint('title', 'o')} to show it, or {paint('title', 'esc')} to keep trying.
      </Text>
    </Box>
  )
}
