import { Box, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { isGoFile } from '../../../common/language.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import {
  joinParagraphs,
  makeNonBreaking,
  padEnd,
  sanitize,
  wrap,
  wrapIndented,
} from '../../../render/format/text.ts'
import { listMissedStars, renderFindings } from '../../../render/print/debrief-text.ts'
import { renderVerdict } from '../../../render/print/report-text.ts'
import type { Report } from '../../../report/report.ts'
import type { Debrief } from '../../../rules/grader/lesson.ts'
import { ScrollView } from '../../kit/components/scroll-view.tsx'
import { Lines } from '../../kit/components/text.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { renderResultNotes } from './notes.ts'

type DebriefProps = { report: Report; debrief: Debrief; isOwn: boolean; noteRows: number }

/** The title, the tabs, the footer and the terminal's last row. */
const frameRows = 4
const maxWidth = 100
const minScrolledRows = 4

/** Findings are written for 80 columns, so there's no border, and no padding in a window of that width. */
export function DebriefView(props: DebriefProps) {
  const { columns, rows } = useWindowSize()
  const padding = columns >= 82 ? 1 : 0
  const style = { ...useTheme(), width: Math.min(columns - 2 * padding, maxWidth), hideCommandHints: true }
  const height = useIsScreenReaderEnabled() ? Infinity : rows - frameRows - props.noteRows
  const { top, scrolled, bottom } = layOutDebrief(props, height, style)
  const show = (lines: string[]) => (
    <Box flexDirection="column" flexShrink={0} paddingX={padding}>
      <Lines lines={lines} />
    </Box>
  )
  return (
    <>
      {show(top)}
      <ScrollView>{show(scrolled)}</ScrollView>
      {show(bottom)}
    </>
  )
}

/** If the debrief is too tall, the verdict and the way forward stay in view, and the rest scrolls between them. */
function layOutDebrief({ report, debrief, isOwn }: DebriefProps, height: number, style: RenderOptions) {
  if (!isOwn) {
    const note = wrap("This is the debrief that you'd get for our solution.", style.width)
    return { top: [], scrolled: joinParagraphs([note, ...renderFindings(debrief, style)]), bottom: [] }
  }
  const verdict = renderVerdict(report, style)
  const { interview, wayForward } = renderSuggestions(report, debrief, style)
  const lines = joinParagraphs([
    verdict,
    renderResultNotes(report, style),
    ...renderFindings(debrief, style),
    renderMissedStars(report, style),
    [...interview, ...wayForward],
  ])
  // In a tiny window, the title row and the footer say the same.
  if (lines.length <= height || height - verdict.length - wayForward.length < minScrolledRows)
    return { top: [], scrolled: lines, bottom: [] }
  return { top: verdict, scrolled: lines.slice(verdict.length, -wayForward.length), bottom: wayForward }
}

function renderMissedStars(report: Report, style: RenderOptions): string[] {
  const { width, paint, symbols } = style
  const stars = listMissedStars(report).filter(({ status }) => status === 'failed')
  if (stars.length === 0) return []
  const title = paint('warn', stars.length === 1 ? 'Missed star' : 'Missed stars')
  return [
    ...wrap(
      `${title} (press ${paint('title', ']')} to see why, or ${paint('title', 'h')} for a hint):`,
      width,
    ),
    ...stars.flatMap(({ name, message }) => [
      ...wrapIndented(`  ${symbols.noStar} `, paint('strong', sanitize(name)), width),
      ...wrapIndented('    ', sanitize(message), width),
    ]),
  ]
}

function renderSuggestions(
  { file }: Report,
  { findings, challenge, question, isComparable, completesTrack, next }: Debrief,
  { width, paint }: RenderOptions,
) {
  const renderSuggestion = (key: string, label: string, text: string) =>
    wrapIndented(`${paint('title', key)}  ${paint('strong', padEnd(label, 11))}`, sanitize(text), width)
  const ending = renderSuggestion('c', 'Finish', 'The track is complete. Which design should you use?')
  const hasDemo = findings.kind === 'measured' && findings.demo === 'lost-write'
  const renderKey = (key: string, label: string) =>
    makeNonBreaking(`${paint('title', key)}  ${paint('strong', label)}`)
  const detours = [
    renderKey('o', 'Solutions'),
    ...(challenge ? [renderKey('a', isGoFile(file) ? 'Challenge (in TypeScript)' : 'Challenge')] : []),
    ...(hasDemo ? [renderKey('l', 'Lost write demo')] : []),
    ...(isComparable && !completesTrack ? [renderKey('c', 'Compare your programs')] : []),
  ]
  return {
    interview: question === '' ? [] : renderSuggestion('s', 'Interview', question),
    wayForward: [
      ...wrap(detours.join('    '), width),
      ...(completesTrack ? ending : []),
      ...(next ? renderSuggestion('n', 'Next', `${next.number} ${next.title}`) : []),
    ],
  }
}
