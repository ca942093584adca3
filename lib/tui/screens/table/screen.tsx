import { defaultSeed } from '../../../course/track/default-seed.ts'
import { isAtEnd } from '../../../render/viewer/playback.ts'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { PaddedText } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { type Theme, useTheme } from '../../kit/hooks/use-theme.ts'
import { ExampleView, formatProgress } from '../../kit/panes/example.tsx'
import { NetworkPane } from '../../kit/panes/network.tsx'
import { PlaybackBar } from '../../kit/panes/playback-bar.tsx'
import { createEarlierDesignLoader, getViewer } from '../../kit/store/example-state.ts'
import { createFailureFinder, createTableLoader, createTableTicker, createTableWatcher } from './effects.ts'
import { getTableKeymap } from './keys.ts'
import { getOwnFile, hasNetworkTab, openTable, showsNetwork, type TableState, tableSlot } from './state.ts'

export const tableScreen = defineScreen(tableSlot, {
  View: TableScreen,
  getKeymap: getTableKeymap,
  effects: [
    createTableWatcher,
    createTableLoader,
    (store) => createEarlierDesignLoader(store, tableSlot.find, tableSlot.set),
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

function TableScreen({ screen: table, state: { isScreenReader } }: ScreenProps<TableState>) {
  const theme = useTheme()
  const { paint, symbols } = theme
  const { task } = table.request
  const viewer = table.playback && showsNetwork(table) && getViewer(table.playback)
  return (
    <Screen title={`${task.number} ${task.title}`} status={isScreenReader ? '' : formatStatus(table, theme)}>
      {hasNetworkTab(table) && !isScreenReader && <Tabs names={['Table', 'Network']} selected={table.tab} />}
      {viewer ? <NetworkPane viewer={viewer} isFocused /> : <ExampleView example={table} />}
      {viewer && <PlaybackBar viewer={viewer} />}
      {table.failure && (
        <PaddedText>
          {paint('bad', `${symbols.failed} This program failed its last grading.`)} Press ] to see that run.
        </PaddedText>
      )}
    </Screen>
  )
}

/** The table's own text says whose program this is, but the Network tab has no such text. */
function formatStatus(table: TableState, theme: Theme): string {
  const { playback } = table
  if (playback === undefined) return ''
  if (showsNetwork(table)) return getOwnFile(table) ? 'your program' : 'our solution'
  if (isAtEnd(playback))
    return table.request.file && !table.request.isReference ? theme.paint('quiet', 'save to replay') : ''
  return formatProgress(playback, theme)
}
