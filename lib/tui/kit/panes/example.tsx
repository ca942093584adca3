import { Box, Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { useMemo } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { wrap } from '../../../render/format/text.ts'
import { renderHistory } from '../../../render/pictures/history/history-text.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import { describeTableSetup, renderTableEnding, renderTableRun } from '../../../render/print/table-run.ts'
import { getSlideIndex, isAtEnd } from '../../../render/viewer/playback.ts'
import { ScrollText } from '../components/scroll-view.tsx'
import { type Theme, useTheme } from '../hooks/use-theme.ts'
import type { ExampleState, TablePlayback } from '../store/example-state.ts'

const minRowsForIntro = 20

export function ExampleView({ example: { result, playback, earlier } }: { example: ExampleState }) {
  const isScreenReader = useIsScreenReaderEnabled()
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
function renderPage(
  result: ExampleState['result'],
  earlier: string[],
  rowCount: number,
  style: RenderOptions,
) {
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

export function formatProgress(playback: TablePlayback, { symbols }: Theme): string {
  const progress = `row ${getSlideIndex(playback) + 1} of ${playback.table.rows.length}`
  return playback.isPlaying ? `${symbols.play} ${progress}` : progress
}
