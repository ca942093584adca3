import { basename } from 'node:path'
import { Box, Text } from 'ink'
import { formatExactTime } from '../../../../common/format.ts'
import { sanitize, truncate } from '../../../format/text.ts'
import { type CodeView, findLastChange } from '../../../models/code/code-view.ts'
import { listVariables } from '../../../models/code/variables.ts'
import type { RunViewerState } from '../../../models/viewer/viewer-state.ts'
import { describeCodeStep, layoutSource } from '../../../text/viewer/source-pane.ts'
import { layoutVariables } from '../../../text/viewer/variables-pane.ts'
import { Pane } from '../../components/pane.tsx'
import { ScrollText, ScrollView } from '../../components/scroll-view.tsx'
import { Paragraph } from '../../components/text.tsx'
import { useBoxSize } from '../../hooks/use-box-size.ts'
import { useTheme } from '../../hooks/use-theme.ts'
import { useWindowSize } from '../../hooks/use-window-size.ts'
import type { RunState } from '../../state/run.ts'
import { describeMissingCode, getCodeView } from '../../state/run-code.ts'

type CodeProps = { viewer: RunViewerState; view: CodeView }

/** A shorter window shows the variables in place of the source, while one is selected. */
const minStackedRows = 20

export function CodePanes({ run, viewer }: { run: RunState; viewer: RunViewerState }) {
  const { rows } = useWindowSize()
  const view = getCodeView(run)
  if (view === undefined)
    return (
      <Pane title="Code" isFocused>
        <ScrollView>
          <Paragraph>{sanitize(describeMissingCode(run))}</Paragraph>
        </ScrollView>
      </Pane>
    )
  if (rows < minStackedRows)
    return viewer.variable === undefined ? (
      <SourcePane viewer={viewer} view={view} />
    ) : (
      <VariablesPane viewer={viewer} view={view} />
    )
  return (
    <>
      <SourcePane viewer={viewer} view={view} />
      <Box height="33%" flexShrink={0}>
        <VariablesPane viewer={viewer} view={view} />
      </Box>
    </>
  )
}

function SourcePane({ viewer, view }: CodeProps) {
  const theme = useTheme()
  const { separator, ellipsis } = theme.symbols
  const [ref, size] = useBoxSize()
  const { rows, cursorRow } = layoutSource(viewer, view, { ...theme, ...size, width: size.width || 80 })
  const title = [
    viewer.node,
    `event ${view.index + 1} of ${view.steps.length}`,
    view.line && sanitize(`${basename(view.line.file)}:${view.line.line}`),
  ]
  const isFocused = viewer.variable === undefined
  return (
    <Pane title={title.filter(Boolean).join(separator)} isFocused={isFocused}>
      <Box flexShrink={0}>
        {/* A message's body can be long enough to fill the pane. */}
        <Paragraph>
          {truncate(describeCodeStep(viewer, view), 2 * (size.width || 80) - 10, ellipsis)}
        </Paragraph>
      </Box>
      <Box ref={ref} flexGrow={1} flexBasis={0}>
        <ScrollText
          render={() => rows}
          isActive={isFocused}
          focusRow={cursorRow}
          resetKey={`${viewer.node} ${view.index}`}
        />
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
