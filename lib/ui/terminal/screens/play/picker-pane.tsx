import { Text } from 'ink'
import { sanitize } from '../../../format/text.ts'
import { Pane } from '../../components/pane.tsx'
import { ScrollView } from '../../components/scroll-view.tsx'
import { ChoiceList } from '../../components/select-list.tsx'
import { Paragraph } from '../../components/text.tsx'
import { useTheme } from '../../hooks/use-theme.ts'
import { getPickerContent } from '../../keys/play-choices.ts'
import type { AppState } from '../../state/app.ts'
import { getSelectedNode, type PlayState } from '../../state/play.ts'
import type { Picker, RequestEditor } from '../../state/play-picker.ts'
import { minSideBySideColumns, SideNetwork } from './panes.tsx'

type PickerPaneProps = { state: AppState; play: PlayState; picker: Picker }

export function PickerPane({ state, play, picker }: PickerPaneProps) {
  if (picker.kind === 'editor') return <EditorPane editor={picker} node={getSelectedNode(play)} />
  const { title, caption, choices } = getPickerContent(play, picker)
  const isAboutLinks =
    picker.kind === 'link' ||
    picker.kind === 'partition' ||
    (picker.kind === 'message' && play.challenge !== undefined)
  const showsNetwork = isAboutLinks && state.size.columns >= minSideBySideColumns && !state.isScreenReader
  return (
    <>
      <Pane title={title} isFocused>
        {caption && <Paragraph>{caption}</Paragraph>}
        <ChoiceList items={choices.map(({ label }) => sanitize(label))} selected={picker.index} />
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
