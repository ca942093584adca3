import { basename } from 'node:path'
import { Box, Text } from 'ink'
import { formatExactTime } from '../../../../common/format.ts'
import { paintCodeSpans } from '../../../format/paint.ts'
import { sanitize, truncate } from '../../../format/text.ts'
import { type CodeView, findLastChange } from '../../../models/code/code-view.ts'
import { buildCodeHistory, type CodeHistory } from '../../../models/code/history.ts'
import { listVariables } from '../../../models/code/variables.ts'
import type { RunViewerState } from '../../../models/viewer/viewer-state.ts'
import { describeCodeStep, describeTrigger, toOneLine } from '../../../text/viewer/code-wording.ts'
import { describeOpening } from '../../../text/viewer/finding-wording.ts'
import { renderCodeHistory } from '../../../text/viewer/history-pane.ts'
import { layoutSource } from '../../../text/viewer/source-pane.ts'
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

export function CodePanes({ run, viewer }: { run: RunState; viewer: RunViewerState }) {
  const { rows } = useWindowSize()
  const view = getCodeView(run)
  if (view === undefined) return <MissingCodePane run={run} />
  if (rows < minStackedRows)
    return viewer.variable === undefined ? (
      <SourcePane viewer={viewer} view={view} />
    ) : (
      <VariablesPane viewer={viewer} view={view} />
    )
  const hasThreePanes = rows >= minThreePaneRows
  const history = hasThreePanes || viewer.variable === undefined ? buildCodeHistory(viewer, view) : undefined
  const height = Math.floor(rows / 6)
  const historyHeight = hasThreePanes ? height : shortHistoryRows
  // The notes in the source already show this event's rows.
  const showsHistory =
    history?.rows.some(({ step }) => hasThreePanes || step !== view.steps[view.index]) ?? false
  const showsVariables = hasThreePanes || viewer.variable !== undefined || view.line === undefined
  return (
    <>
      <SourcePane viewer={viewer} view={view} joinsNext={showsHistory} />
      {history && showsHistory && (
        <HistoryPane viewer={viewer} view={view} history={history} height={historyHeight} />
      )}
      {showsVariables && (
        <Box height={height + 2} flexShrink={0}>
          <VariablesPane viewer={viewer} view={view} />
        </Box>
      )}
    </>
  )
}

/** While a run is recorded, the source is there to read. It's dimmed so that it doesn't pass for the result. */
function MissingCodePane({ run }: { run: RunState }) {
  const { paint, symbols } = useTheme()
  const recording = getRecording(run)
  const isLoading = recording === undefined || recording.kind === 'loading'
  const source = recording?.kind === 'loading' ? recording.source : undefined
  const lines = source ? source.trimEnd().split('\n') : []
  const message = sanitize(describeMissingCode(run))
  const loadingTitle = `${symbols.spinner[0]} Loading${symbols.ellipsis}`.trim()
  return (
    <Pane title={isLoading ? loadingTitle : 'Code'} isFocused>
      <ScrollView>
        <Paragraph>{isLoading ? paint('strong', message) : message}</Paragraph>
        <Lines
          lines={lines.map((text, index) =>
            paint('quiet', `${String(index + 1).padStart(4)}  ${sanitize(text)}`),
          )}
        />
      </ScrollView>
    </Pane>
  )
}

function SourcePane({ viewer, view, joinsNext = false }: CodeProps & { joinsNext?: boolean }) {
  const theme = useTheme()
  const { separator, ellipsis } = theme.symbols
  const [ref, size] = useBoxSize()
  const width = size.width || 80
  // A divider has the history's title, so the overflow marker needs a row of its own.
  const height = joinsNext ? size.height - 1 : size.height
  const { rows, lineCounts, focusRow } = layoutSource(viewer, view, { ...theme, height, width })
  const step = view.steps[view.index]
  const title = [viewer.node]
  if (step) title.push(formatExactTime(step.at), describeTrigger(viewer.network, step))
  const location = view.line && sanitize(`${basename(view.line.file)}:${view.line.line}`)
  for (const part of [location, `event ${view.index + 1}/${view.steps.length}`])
    if (part && [...title, part].join(separator).length + 2 <= width) title.push(part)
  const { rows: windowRows } = useWindowSize()
  const rowWidth = windowRows < minThreePaneRows ? width : undefined
  const description = describeCodeStep(viewer, view, theme.symbols, rowWidth)
  const opening = windowRows >= minStackedRows && describeOpening(viewer, view)
  const isFocused = viewer.variable === undefined
  return (
    <Pane title={title.join(separator)} isFocused={isFocused} joinsNext={joinsNext}>
      {opening && (
        <Box flexShrink={0}>
          <Paragraph>
            {paintCodeSpans(truncate(toOneLine(opening), 2 * width - 10, ellipsis), theme.paint, 'strong')}
          </Paragraph>
        </Box>
      )}
      {description && (
        <Box flexShrink={0}>
          {/* A message's body can be long enough to fill the pane. */}
          <Paragraph>{truncate(description, 2 * width - 10, ellipsis)}</Paragraph>
        </Box>
      )}
      <Box ref={ref} flexGrow={1} flexBasis={0}>
        <ScrollText
          render={() => rows}
          isActive={isFocused}
          focusRow={focusRow}
          lineCounts={lineCounts}
          hasMarkerInBorder={!joinsNext}
          resetKey={`${viewer.node} ${view.index}`}
        />
      </Box>
    </Pane>
  )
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
    (width || 80) - 2,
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
