import { Box, Text } from 'ink'
import { getKeymap } from '../../app/screens.ts'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { keyTable } from '../../kit/keys/key-table.ts'
import { formatKeys } from '../../kit/keys/keymap.ts'
import { findScreen, type ScreenProps, showsRun, uncover } from '../../kit/store/state.ts'
import { listRunGlyphs, listStatusGlyphs, renderHelp } from './text.ts'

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
