import { Box, Text } from 'ink'
import { useContext, useMemo } from 'react'
import type { Task } from '../../../course/track/task.ts'
import { measureWidth, pluralize, truncate } from '../../../render/format/text.ts'
import {
  excludeOptionalTasks,
  formatAwards,
  formatTrackSummary,
  getStatusBadge,
  type TrackEntry,
} from '../../../render/print/track-text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollView } from '../../kit/components/scroll-view.tsx'
import { type ListRow, SearchField, SelectList } from '../../kit/components/select-list.tsx'
import { Paragraph } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useBoxSize } from '../../kit/hooks/use-box-size.ts'
import { useMarkdown } from '../../kit/hooks/use-markdown.ts'
import { SessionContext } from '../../kit/hooks/use-session.ts'
import { type Theme, useTheme } from '../../kit/hooks/use-theme.ts'
import { CheckList } from '../../kit/panes/task-checks.tsx'
import { createLastResultLoader } from './effects.ts'
import { getTrackKeymap } from './keys.ts'
import { formatLastResult } from './last-result.ts'
import { fitsMenu, Menu } from './menu.tsx'
import {
  getPreviewedResult,
  getSelectedEntry,
  listVisibleEntries,
  type TrackState,
  trackSlot,
} from './state.ts'

export const trackScreen = defineScreen(trackSlot, {
  View: TrackScreen,
  getKeymap: getTrackKeymap,
  effects: [createLastResultLoader],
})

/** Fits the longest task title. */
const listWidth = 74
/** The pane's border and padding, and the pointer. */
const listMargin = 5
/** Inside the compact preview. Most summaries fit the minimum, so the list keeps its height as the selection moves. */
const previewRows = { min: 3, max: 5 }

function TrackScreen({ screen: track, state }: ScreenProps<TrackState>) {
  const { size, isScreenReader } = state
  const theme = useTheme()
  const entry = getSelectedEntry(track)
  const isWide = size.columns >= 116 && !isScreenReader
  const progress = isScreenReader
    ? formatTrackSummary(track.entries)
    : formatProgress(track.entries, size.columns >= 64, theme)
  const title =
    track.query.text === '' ? 'Tasks' : `${pluralize(listVisibleEntries(track).length, 'task')} found`
  return (
    <Screen title="Gossip Workbench" status={progress}>
      <Box flexGrow={1} flexDirection={isWide ? 'row' : 'column'}>
        <Pane title={title} isFocused {...(isWide && entry && { width: listWidth })}>
          {(track.searching || track.query.text !== '') && (
            <SearchField query={track.query} isFocused={track.searching} />
          )}
          {!entry && <Text>No task's number, title or level matches. Press esc to clear the search.</Text>}
          {entry &&
            (isScreenReader ? (
              <Text>{describeEntry(entry, theme)}</Text>
            ) : (
              <TaskList
                track={track}
                width={(isWide ? listWidth : size.columns) - listMargin}
                isSpaced={isWide && size.rows >= 40}
              />
            ))}
        </Pane>
        {entry && !isWide && size.rows >= 20 && <TaskPreview track={track} task={entry.task} isCompact />}
        {entry && isWide && (
          <Box flexDirection="column" flexGrow={1} flexBasis={0}>
            <TaskPreview track={track} task={entry.task} isCompact={false} />
            {size.rows >= 36 && <SubtrackProgress track={track} />}
          </Box>
        )}
      </Box>
      {fitsMenu(state) && !track.searching && <Menu />}
    </Screen>
  )
}

function TaskList({ track, width, isSpaced }: { track: TrackState; width: number; isSpaced: boolean }) {
  const theme = useTheme()
  const entries = listVisibleEntries(track)
  const rows = entries.flatMap((entry, index): ListRow[] => {
    const { number, title } = entry.task.subtrack
    const row = formatEntry(entry, width, theme)
    if (entries[index - 1]?.task.subtrack.number === number) return [row]
    const gap = isSpaced && index > 0 ? [{ heading: '' }] : []
    return [...gap, { heading: title }, row]
  })
  const selected = entries.findIndex(({ task }) => task.number === track.selected)
  return <SelectList items={rows} selected={selected} hasMarkerInBorder />
}

/** Shortens the title rather than the status, because "passed, then failed" must not end at "passed". */
function formatEntry(entry: TrackEntry, width: number, { paint, symbols }: Theme): string {
  const { task, status, setback, isPartial, language } = entry
  const { glyph, label, tone } = getStatusBadge(entry, symbols)
  const statusBadge =
    status === 'started' || setback || isPartial || language ? symbols.separator + paint(tone, label) : ''
  const badges = formatAwards(entry, { paint, symbols }) + statusBadge
  const name = `${paint(tone, glyph)} ${task.number} ${task.title}`
  return truncate(name, width - measureWidth(badges), symbols.ellipsis) + badges
}

function SubtrackProgress({ track: { subtracks, entries } }: { track: TrackState }) {
  const { paint } = useTheme()
  return (
    <Pane title="Tasks passed in each part" height={subtracks.length + 2}>
      {subtracks.map(({ number, title }) => {
        const tasks = entries.filter(({ task }) => task.subtrack.number === number)
        const passed = tasks.filter(({ status }) => status === 'passed')
        return (
          <Box key={number} justifyContent="space-between">
            <Text wrap="truncate">{title}</Text>
            <Text>
              {paint(passed.length === tasks.length ? 'good' : 'strong', `${passed.length}/${tasks.length}`)}
            </Text>
          </Box>
        )
      })}
    </Pane>
  )
}

/** Screen readers announce only the selection, instead of repeating the list after every key. */
function describeEntry(entry: TrackEntry, { symbols }: Theme): string {
  const { task, stars, challenges } = entry
  const solved = challenges ? `, ${pluralize(challenges.length, 'challenge')} solved` : ''
  const { label } = getStatusBadge(entry, symbols)
  const earned = stars > 0 ? `, ${pluralize(stars, 'star')}` : ''
  return `${task.number} ${task.title}, ${label}${earned}${solved}; in ${task.subtrack.title}`
}

function formatProgress(entries: TrackEntry[], hasBar: boolean, { paint, symbols }: Theme): string {
  const required = excludeOptionalTasks(entries)
  const passed = required.filter(({ status }) => status === 'passed').length
  const stars = required.reduce((sum, entry) => sum + entry.stars, 0)
  const bar =
    paint('good', symbols.bar.done.repeat(passed)) +
    paint('quiet', symbols.bar.left.repeat(required.length - passed))
  const starCount = stars > 0 && paint('star', `${symbols.star} ${stars}`)
  return [hasBar && bar, `${passed} of ${required.length} passed`, starCount].filter(Boolean).join(' ')
}

/** The selected task's last result, its opening and, unless it's compact, its problem and checks. */
function TaskPreview({ track, task, isCompact }: { track: TrackState; task: Task; isCompact: boolean }) {
  const theme = useTheme()
  const session = useContext(SessionContext)
  const text = useMemo(() => session?.previewTask(task), [session, task])
  const [summaryRef, { height: summaryRows }] = useBoxSize()
  // Starts the import now, so that it's done by the time a task is opened.
  useMarkdown()
  if (!text) return null
  const result = getPreviewedResult(track, task)
  const report = result?.kind === 'graded' ? result.report : undefined
  // A failure needs the room, and the learner has already read the task.
  const hasFailed = report ? report.verdict !== 'passed' : result?.kind === 'error'
  const summary = (
    <Box ref={summaryRef} flexDirection="column" flexShrink={0}>
      {result && <Paragraph>{formatLastResult(result, theme)}</Paragraph>}
      {!hasFailed && <FirstParagraph markdown={text.opening} />}
    </Box>
  )
  const height = 2 + Math.max(previewRows.min, Math.min(previewRows.max, summaryRows))
  const tags = [task.number, task.level, task.builds.length > 0 && `builds on ${task.builds.join(', ')}`]
  return (
    <Pane title={tags.filter(Boolean).join(theme.symbols.separator)} {...(isCompact && { height })}>
      <ScrollView isActive={false}>
        {isCompact ? (
          summary
        ) : (
          <Box flexDirection="column" rowGap={1}>
            <Text>{theme.paint('title', task.title)}</Text>
            {summary}
            <FirstParagraph markdown={`${theme.paint('strong', 'Problem:')} ${text.problem}`} />
            <Text>{theme.paint('strong', 'Checks')}</Text>
            <CheckList checks={text.checks} report={report} />
          </Box>
        )}
      </ScrollView>
    </Pane>
  )
}

/** Plain text, so that the first frame doesn't wait for the Markdown renderer. */
function FirstParagraph({ markdown }: { markdown: string }) {
  const [paragraph = ''] = markdown.split('\n\n')
  return <Paragraph>{paragraph.replaceAll('\n', ' ').replace(/`|\*\*|\b_|_\b/g, '')}</Paragraph>
}
