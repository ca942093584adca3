import { Box, Text } from 'ink'
import { listRunGlyphs, listStatusGlyphs, renderHelp } from '../../text/viewer/help-text.ts'
import { Screen } from '../components/screen.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { getScreenKeymap } from '../keys/current-keymap.ts'
import { keyTable } from '../keys/key-table.ts'
import { formatKeys } from '../keys/keymap.ts'
import type { AppState } from '../state/app.ts'

export function HelpScreen({ state }: { state: AppState }) {
  const theme = useTheme()
  const { bindings } = getScreenKeymap(state)
  const keys = Object.entries(keyTable)
    .filter(([name]) => bindings.some(({ meaning }) => meaning === name))
    .map(([, { keys, help }]) => ({
      label: theme.paint('title', formatKeys(keys, theme.symbols)),
      text: help,
    }))
  const showsRun = ['run', 'play'].includes(state.screen) && state.hintLevel === undefined
  const glyphs = [...listStatusGlyphs(theme), ...(showsRun ? listRunGlyphs(theme) : [])]
  return (
    <Screen title="Keys and symbols">
      {state.isScreenReader ? (
        <Text>{keys.map(({ label, text }) => `${label}: ${text}`).join('\n')}</Text>
      ) : (
        <Box flexGrow={1} flexBasis={0} paddingX={1}>
          <ScrollText render={({ width }) => renderHelp(keys, glyphs, width)} />
        </Box>
      )}
    </Screen>
  )
}
