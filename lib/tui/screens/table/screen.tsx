import { Box, Text } from 'ink'
import { useMemo } from 'react'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { wrap } from '../../../render/format/text.ts'
import { renderHistory } from '../../../render/pictures/history/history-text.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import { describeTableSetup, renderTableEnding, renderTableRun } from '../../../render/print/table-run.ts'
import { getSlideIndex, isAtEnd } from '../../../render/viewer/playback.ts'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { type Theme, useTheme } from '../../kit/hooks/use-theme.ts'
import { useWindowSize } from '../../kit/hooks/use-window-size.ts'
import { NetworkPane } from '../../kit/panes/network.tsx'
import { PlaybackBar } from '../../kit/panes/playback-bar.tsx'
import {
  createEarlierDesignLoader,
  createFailureFinder,
  createTableLoader,
  createTableTicker,
  createTableWatcher,
} from './effects.ts'
import { getTableKeymap } from './keys.ts'
import {
  getOwnFile,
  getViewer,
  hasNetworkTab,
  openTable,
  showsNetwork,
  type TableState,
  tableSlot,
} from './state.ts'

export const tableScreen = defineScreen(tableSlot, {
  View: TableScreen,
  getKeymap: getTableKeymap,
  effects: [
    createTableWatcher,
    createTableLoader,
    createEarlierDesignLoader,
    createFailureFinder,
    createTableTicker,
  ],
  opensOn: {
    'open-table': ({ task, isReference = false }, { services, dispatch }) => {
      const request = { task, file: services.getFile(task), isReference, seed: defaultSeed }
      dispatch(tableSlot.reopen(openTable(request)))
    },
  },
})

const minRowsForIntro = 20

function TableScreen({ screen: table, state: { isScreenReader } }: ScreenProps<TableState>) {
  const theme = useTheme()
  const { paint, symbols } = theme
  const { task } = table.request
  const viewer = table.playback && showsNetwork(table) && getViewer(table.playback)
  return (
    <Screen title={`${task.number} ${task.title}`} status={isScreenReader ? '' : formatStatus(table, theme)}>
      {hasNetworkTab(table) && !isScreenReader && <Tabs names={['Table', 'Network']} selected={table.tab} />}
      {viewer ? (
        <NetworkPane viewer={viewer} isFocused />
      ) : (
        <ExampleView table={table} isScreenReader={isScreenReader} />
      )}
      {viewer && <PlaybackBar viewer={viewer} />}
      {table.failure && (
        <Box flexShrink={0} paddingX={1}>
          <Text>
            {paint('bad', `${symbols.failed} This program failed its last grading.`)} Press ] to see that run.
          </Text>
        </Box>
      )}
    </Screen>
  )
}

/** The table's own text says whose program this is, but the Network tab has no such text. */
function formatStatus(table: TableState, { paint, symbols }: Theme): string {
  const { playback } = table
  if (playback === undefined) return ''
  if (showsNetwork(table)) return getOwnFile(table) ? 'your program' : 'our solution'
  if (isAtEnd(playback))
    return table.request.file && !table.request.isReference ? paint('quiet', 'save to replay') : ''
  const progress = `row ${getSlideIndex(playback) + 1} of ${playback.table.rows.length}`
  return playback.isPlaying ? `${symbols.play} ${progress}` : progress
}

function ExampleView({
  table: { result, playback, earlier },
  isScreenReader,
}: {
  table: TableState
  isScreenReader: boolean
}) {
  const theme = useTheme()
  const { columns, rows } = useWindowSize()
  const width = columns - 2
  const rowCount = playback && !isScreenReader ? getSlideIndex(playback) + 1 : Infinity
  const { intro, header, body } = useMemo(
    () => renderPage(result, earlier ?? [], rowCount, { ...theme, width }),
    [result, earlier, rowCount, theme, width],
  )
  const lines = [...intro, ...header, ...body]
  if (isScreenReader) return <Text>{lines.join('\n')}</Text>
  // The rows scroll under the introduction. If they or a prediction's answer need its room, it gives way as a whole.
  const showsAnswer = result?.kind === 'loaded' && result.answer && (!playback || isAtEnd(playback))
  const keepsIntro = rows >= minRowsForIntro && !showsAnswer
  function slice(start: number, end: number): string[] {
    if (keepsIntro || start === 0) return [...intro, ...header, ...body.slice(start)].slice(0, end - start)
    return [...header, ...body.slice(Math.max(0, start - intro.length))].slice(0, end - start)
  }
  return (
    <Box flexGrow={1} flexBasis={0} paddingX={1}>
      <ScrollText
        render={() => ({ length: lines.length, slice })}
        focusRow={playback ? lines.length - 1 : 0}
      />
    </Box>
  )
}

/** The table's first `rowCount` rows, or why there's no table. The ending counts as one more row. */
function renderPage(result: TableState['result'], earlier: string[], rowCount: number, style: RenderOptions) {
  if (result?.kind !== 'loaded') {
    const message = result?.message ?? `Running the example${style.symbols.ellipsis}`
    return { intro: [], header: [], body: wrap(message, style.width) }
  }
  const { program, run, answer } = result
  const intro = [...wrap(describeTableSetup(program, run), style.width), '']
  if (run.kind !== 'finished')
    return { intro, header: [], body: renderTableRun(program, run, earlier, style) }
  const { header, rows, legend } = renderHistory(run.table, style, { revealedRows: rowCount })
  const ending =
    rowCount > rows.length
      ? ['', ...renderTableEnding(program, run, earlier, style), ...renderAnswer(answer, style)]
      : []
  return { intro, header, body: [...rows.slice(0, rowCount).flat(), ...legend, ...ending] }
}
