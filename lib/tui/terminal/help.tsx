import { Box, Text } from 'ink'
import { Screen } from './components/screen.tsx'
import { ScrollText } from './components/scroll-view.tsx'
import { getKeymap } from './current-keymap.ts'
import { listRunGlyphs, listStatusGlyphs, renderHelp } from './help-text.ts'
import { useTheme } from './hooks/use-theme.ts'
import { keyTable } from './keys/key-table.ts'
import { formatKeys } from './keys/keymap.ts'
import { findScreen, type ScreenProps, showsRun, uncover } from './state/app.ts'

export function HelpScreen({ state }: ScreenProps<'help'>) {
  const theme = useTheme()
  const { bindings } = getKeymap(uncover(state))
  const keys = Object.entries(keyTable)
    .filter(([name]) => bindings.some(({ meaning }) => meaning === name))
    .map(([, { keys, help }]) => ({
      label: theme.paint('title', formatKeys(keys, theme.symbols)),
      text: help,
    }))
  const hasRun = showsRun(uncover(state)) || findScreen(state, 'play')
  const glyphs = [...listStatusGlyphs(theme), ...(hasRun ? listRunGlyphs(theme) : [])]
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
