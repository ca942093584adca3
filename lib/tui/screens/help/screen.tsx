import { Box, Text } from 'ink'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { defineScreen, type OverlayProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { keyTable, moveAliases } from '../../kit/keys/key-table.ts'
import { bind, formatKeys, hide } from '../../kit/keys/keymap.ts'
import { openActions, scrolling } from '../../kit/keys/shared-bindings.ts'
import { createSlot } from '../../kit/store/slot.ts'
import { uncover } from '../../kit/store/state.ts'
import { playSlot } from '../playground/reduce.ts'
import { showsRun } from '../result/state.ts'
import { stepperSlot } from '../stepper/state.ts'
import { listRunGlyphs, listStatusGlyphs, renderHelp } from './text.ts'

/** These go below the glyphs, so that the help fits 24 rows. */
const globalMeanings = ['study', 'mistakes', 'fanout', 'lostWrite', 'compare']

const helpSlot = createSlot('help')
const close = bind('back', { kind: 'pop' }, 'Close the help', 'close')

export const helpScreen = defineScreen(helpSlot, {
  View: HelpScreen,
  getKeymap: () => ({
    bindings: [close, hide({ ...close, meaning: 'quit' }), hide(openActions), ...scrolling],
  }),
  opensOn: { help: (_, { dispatch }) => dispatch(helpSlot.push({})) },
})

function HelpScreen({ state, getCoveredKeymap }: OverlayProps<object>) {
  const theme = useTheme()
  // Enter still scrolls a page that has no next step.
  const bindings = getCoveredKeymap().bindings.filter(
    ({ isUnavailable, scrollsFirst }) => !isUnavailable || scrollsFirst,
  )
  const keys = Object.entries(keyTable)
    .filter(([name]) => bindings.some(({ meaning }) => meaning === name))
    .map(([name, { keys, help }]) => ({
      isGlobal: globalMeanings.includes(name),
      label: theme.paint(
        'title',
        formatKeys(name === 'move' ? [...keys, ...moveAliases.keys()] : keys, theme.symbols),
      ),
      text: bindings.find(({ meaning }) => meaning === name)?.help ?? help,
    }))
  const hasRun = showsRun(uncover(state)) || stepperSlot.isOnTop(uncover(state)) || playSlot.find(state)
  const glyphs = [...listStatusGlyphs(theme), ...(hasRun ? listRunGlyphs(theme) : [])]
  const left = keys.filter(({ isGlobal }) => !isGlobal)
  const right = [...glyphs, { label: '', text: '' }, ...keys.filter(({ isGlobal }) => isGlobal)]
  return (
    <Screen title="Keys and symbols">
      {state.isScreenReader ? (
        <Text>{keys.map(({ label, text }) => `${label}: ${text}`).join('\n')}</Text>
      ) : (
        <Box flexGrow={1} flexBasis={0} paddingX={1}>
          <ScrollText render={({ width }) => renderHelp(left, right, width)} />
        </Box>
      )}
    </Screen>
  )
}
