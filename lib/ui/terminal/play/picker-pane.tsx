import { Text } from 'ink'
import { padEnd, sanitize } from '../../text/text.ts'
import { Pane } from '../components/pane.tsx'
import { Paragraph } from '../components/paragraph.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { SelectList } from '../components/select-list.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { formatKeys, getDisabledReason } from '../keys/keymap.ts'
import type { AppState } from '../state.ts'
import { getPickerContent } from './choices.ts'
import { listMenuBindings } from './keys.ts'
import { minSideBySideColumns, SideNetwork } from './panes.tsx'
import type { Picker, RequestEditor } from './picker.ts'
import { getSelectedNode, type PlayState } from './state.ts'

type PickerPaneProps = { state: AppState; play: PlayState; picker: Picker }

export function PickerPane({ state, play, picker }: PickerPaneProps) {
  const { paint, symbols } = useTheme()
  if (picker.kind === 'editor') return <EditorPane editor={picker} node={getSelectedNode(play)} />
  const { title, caption, choices } = getPickerContent(play, picker)
  const items =
    picker.kind === 'menu'
      ? listMenuBindings(state, play).map((binding) => {
          const key = padEnd(formatKeys(binding.keys, symbols), 6)
          const isDisabled = getDisabledReason(binding, state) !== undefined
          return isDisabled
            ? paint('quiet', `${key} ${binding.help}`)
            : `${paint('title', key)} ${binding.help}`
        })
      : choices.map(({ label }) => label)
  const showsNetwork =
    'direction' in picker && state.size.columns >= minSideBySideColumns && !state.isScreenReader
  return (
    <>
      <Pane title={title} isFocused>
        {caption && <Paragraph>{caption}</Paragraph>}
        {state.isScreenReader ? (
          <Text>
            {picker.index + 1} of {items.length}: {items[picker.index]}
          </Text>
        ) : (
          <SelectList items={items} selected={picker.index} />
        )}
      </Pane>
      {showsNetwork && play.viewer && <SideNetwork viewer={play.viewer} />}
    </>
  )
}

function EditorPane({ editor: { characters, cursor }, node }: { editor: RequestEditor; node: string }) {
  const { paint, symbols } = useTheme()
  const [before, after] = [characters.slice(0, cursor), characters.slice(cursor)].map((part) =>
    sanitize(part.join('')),
  )
  return (
    <Pane title={`Edit the request for ${node}`} isFocused>
      <ScrollView>
        <Text>{before + paint('title', symbols.axis.vertical) + after}</Text>
      </ScrollView>
    </Pane>
  )
}
