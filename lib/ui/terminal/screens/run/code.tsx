import { Box, Text } from 'ink'
import { formatExactTime } from '../../../../common/format.ts'
import { paintCodeSpans } from '../../../format/paint.ts'
import { measureWidth, sanitize, truncate } from '../../../format/text.ts'
import { type CodeView, findLastChange } from '../../../models/code/code-view.ts'
import { buildCodeHistory, type CodeHistory } from '../../../models/code/history.ts'
import { listVariables } from '../../../models/code/variables.ts'
import type { RunViewerState } from '../../../models/viewer/viewer-state.ts'
import { describeCodeStep, describeTitle, toOneLine } from '../../../text/viewer/code-wording.ts'
import { describeOpening } from '../../../text/viewer/finding-wording.ts'
import { renderCodeHistory } from '../../../text/viewer/history-pane.ts'
import { renderProgram } from '../../../text/viewer/program-listing.ts'
import { renderSourceFiles } from '../../../text/viewer/source-blocks.ts'
import { renderGutterLegend } from '../../../text/viewer/source-line.ts'
import { countNeededRows, layoutSource } from '../../../text/viewer/source-pane.ts'
import { layoutVariables } from '../../../text/viewer/variables-pane.ts'
import { Pane } from '../../components/pane.tsx'
import { ScrollText, ScrollView } from '../../components/scroll-view.tsx'
import { Lines, Paragraph } from '../../components/text.tsx'
import { useBoxSize } from '../../hooks/use-box-size.ts'
import { useTheme } from '../../hooks/use-theme.ts'
import { useWindowSize } from '../../hooks/use-window-size.ts'
import type { RunState } from '../../state/run.ts'
import { describeMissingCode, getCodeView, getRecording } from '../../state/run-code.ts'

type CodeProps = { viewer: RunViewerState; view: CodeView }

/** A shorter window shows the variables in place of the source, while one is selected. */
const minStackedRows = 20
/** A shorter window shows the variables in place of the history, while one is selected. */
const minThreePaneRows = 32
const shortHistoryRows = 2
/** The columns that the source's overflow marker may take at the right of a border. */
const markerWidth = 27

export function CodePanes({ run, viewer }: { run: RunState; viewer: RunViewerState }) {
  const { rows } = useWindowSize()
  const view = getCodeView(run)
  if (view === undefined) return <MissingCodePane run={run} />
  const hasVariable = viewer.variable !== undefined
  if (rows < minStackedRows && hasVariable) return <VariablesPane viewer={viewer} view={view} />
  const showsVariables =
    rows >= minThreePaneRows || (rows >= minStackedRows && (hasVariable || view.line === undefined))
  // Unless it's selected, a variable takes one row, and one more for its changes.
  const neededRows = hasVariable ? Infinity : Math.max(1, 2 * listVariables(view).length)
  const variableRows = Math.min(neededRows, getLowerPaneRows(rows))
  return (
    <>
      <SourceAndHistory viewer={viewer} view={view} />
      {showsVariables && (
        <Box height={variableRows + 2} flexShrink={0}>
          <VariablesPane viewer={viewer} view={view} />
        </Box>
      )}
    </>
  )
}

const getLowerPaneRows = (windowRows: number) => Math.floor(windowRows / 6)

/** While a run is recorded, the source is there to read. */
function MissingCodePane({ run }: { run: RunState }) {
  const { symbols } = useTheme()
  const recording = getRecording(run)
  const message = sanitize(describeMissingCode(run))
  if (recording && recording.kind !== 'loading')
    return (
      <Pane title="Code" isFocused>
        <ScrollView>
          <Paragraph>{message}</Paragraph>
        </ScrollView>
      </Pane>
    )
  const listing = { text: recording?.source ?? '', outline: recording?.outline }
  return (
    <Pane title={`${symbols.spinner[0]} ${message}${symbols.ellipsis}`.trim()} isFocused>
      <ScrollText render={(style) => renderProgram(listing, style)} hasMarkerInBorder />
    </Pane>
  )
}

function SourceAndHistory({ viewer, view }: CodeProps) {
  const theme = useTheme()
  const { rows: windowRows } = useWindowSize()
  const [ref, size] = useBoxSize()
  const [headlineRef, headlineSize] = useBoxSize()
  const width = headlineSize.width || 80
  const style = { ...theme, width }

  const { title, hasBody } = describeTitle(viewer, view, theme.symbols, width - 2)
  const rowWidth = windowRows < minThreePaneRows ? width : Infinity
  const description = describeCodeStep(viewer, view, theme.symbols, { rowWidth, isBodyInTitle: hasBody })
  const opening = windowRows >= minStackedRows && describeOpening(viewer, view)
  // A message's body can be long enough to fill the pane.
  const shorten = (text: string) => truncate(text, 2 * width - 10, theme.symbols.ellipsis)

  const files = renderSourceFiles(viewer, view, style)
  // The borders take two rows, and the history's divider takes one.
  const freeRows = size.height - 2 - headlineSize.height
  const history = fitHistory(
    { viewer, view },
    windowRows,
    freeRows - 1 - countNeededRows(viewer, view, files, style),
  )
  const height = history ? freeRows - 1 - history.height : freeRows
  const { rows, lineCounts, focusRow } = layoutSource(viewer, view, { ...style, height }, files)

  const legend = renderGutterLegend(style)
  const isFocused = viewer.variable === undefined
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0}>
      <Pane title={title} isFocused={isFocused} joinsNext={history !== undefined}>
        <Box ref={headlineRef} flexDirection="column" flexShrink={0}>
          {opening && (
            <Paragraph>{paintCodeSpans(shorten(toOneLine(opening)), theme.paint, 'strong')}</Paragraph>
          )}
          {description && <Paragraph>{shorten(description)}</Paragraph>}
        </Box>
        <ScrollText
          render={() => rows}
          isActive={isFocused}
          focusRow={focusRow}
          lineCounts={lineCounts}
          hasMarkerInBorder
          resetKey={`${viewer.node} ${view.index}`}
        />
      </Pane>
      {history && <HistoryPane viewer={viewer} view={view} {...history} />}
      {view.line && measureWidth(legend) + 2 + markerWidth <= width && (
        // A screen reader gets words in the gutter itself.
        <Box aria-hidden marginTop={-1} marginLeft={2} flexShrink={0}>
          <Text> {legend} </Text>
        </Box>
      )}
    </Box>
  )
}

/** The history and its height, if it's worth showing. `spareRows` are left over by the functions that ran. */
function fitHistory({ viewer, view }: CodeProps, windowRows: number, spareRows: number) {
  const isTall = windowRows >= minThreePaneRows
  if (windowRows < minStackedRows || (!isTall && viewer.variable !== undefined)) return undefined
  const isFollowingVariable = viewer.code?.changed !== undefined && viewer.code.reason === undefined
  if (spareRows < shortHistoryRows && !isTall && !isFollowingVariable) return undefined
  const history = buildCodeHistory(viewer, view)
  // The notes in the source already show this event's rows.
  if (!history?.rows.some(({ step }) => isTall || step !== view.steps[view.index])) return undefined
  const maxRows = isTall ? Math.min(spareRows, getLowerPaneRows(windowRows)) : shortHistoryRows
  return { history, height: Math.min(history.rows.length, Math.max(shortHistoryRows, maxRows)) }
}

/** Shows `height` rows around the step on display. Stepping scrolls them, so the title says which they are. */
function HistoryPane({
  viewer,
  view,
  history,
  height,
}: CodeProps & { history: CodeHistory; height: number }) {
  const theme = useTheme()
  const [ref, { width }] = useBoxSize()
  const { variable, key, rows, current } = history
  const first = Math.max(0, Math.min(current - Math.floor(height / 2), rows.length - height))
  const visible = rows.slice(first, first + height)
  const name = `History of ${toOneLine(key === undefined ? variable : `${variable}.${key}`)} at ${viewer.node}`
  const position = `${theme.symbols.separator}${first + 1}-${first + visible.length} of ${rows.length}`
  const title = truncate(
    visible.length < rows.length ? name + position : name,
    Math.max(1, (width || 80) - 2 - markerWidth),
    theme.symbols.ellipsis,
  )
  const lines = renderCodeHistory(visible, view.steps[view.index], viewer, { ...theme, width: width || 80 })
  return (
    <Pane title={title} borderTop={false} isFocused={viewer.variable === undefined} fitsContent>
      <Box ref={ref} flexDirection="column">
        <Lines lines={lines} />
      </Box>
    </Pane>
  )
}

function VariablesPane({ viewer: { variable }, view }: CodeProps) {
  const theme = useTheme()
  const [ref, { width, height }] = useBoxSize()
  const { rows, cursorRow } = layoutVariables(listVariables(view), variable, { ...theme, width: width || 80 })
  const lastChange = view.steps[findLastChange(view, variable)]
  const action = lastChange
    ? `enter goes to its change at ${formatExactTime(lastChange.at)}`
    : 'no earlier change'
  const hint = variable === undefined ? 'v selects one' : `${sanitize(variable)}: ${action}`
  const isFocused = variable !== undefined
  return (
    <Pane title={`Variables${rows.length > 0 ? theme.symbols.separator + hint : ''}`} isFocused={isFocused}>
      <Box ref={ref} flexGrow={1} flexBasis={0}>
        {rows.length === 0 ? (
          <Text>No variables at this event.</Text>
        ) : (
          // The offset puts the selected variable on the first row, which leaves room for its changes.
          <ScrollText
            render={() => rows}
            isActive={isFocused}
            scrollKeys={{ up: 'v', down: 'v' }}
            focusRow={cursorRow === undefined ? undefined : cursorRow + Math.floor((height - 1) / 2)}
          />
        )}
      </Box>
    </Pane>
  )
}
