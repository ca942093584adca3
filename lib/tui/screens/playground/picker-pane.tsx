import { abbreviateLine } from '../../../common/abbreviate.ts'
import { measureWidth, sanitize } from '../../../render/format/text.ts'
import { hasPlaygroundPicture } from '../../../render/pictures/network/picture.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { ChoiceList } from '../../kit/components/select-list.tsx'
import { Paragraph } from '../../kit/components/text.tsx'
import { TextField } from '../../kit/components/text-field.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { NetworkPane } from '../../kit/panes/network.tsx'
import type { AppState } from '../../kit/store/state.ts'
import { getPickerContent } from './choices.ts'
import { measureSideNetwork, minSideBySideColumns } from './panes.tsx'
import type { Picker } from './picker.ts'
import { getSelectedNode, type PlayState } from './state.ts'

type PickerPaneProps = { state: AppState; play: PlayState; picker: Picker }

/** The pane's border and padding, and the pointer. */
const listMargin = 6

/** If the list clips the selected choice, it's repeated below, because two messages may differ only at the end. */
export function PickerPane({ state, play, picker }: PickerPaneProps) {
  const { symbols } = useTheme()
  if (picker.kind === 'editor')
    return (
      <Pane title={`Edit the request for ${getSelectedNode(play)}`} isFocused>
        <TextField field={picker.json} wraps />
      </Pane>
    )
  const { title, caption, choices } = getPickerContent(play, picker)
  const isAboutLinks =
    picker.kind === 'link' ||
    picker.kind === 'partition' ||
    (picker.kind === 'message' && play.challenge !== undefined)
  const showsNetwork =
    isAboutLinks &&
    hasPlaygroundPicture(play.plan) &&
    state.size.columns >= minSideBySideColumns &&
    !state.isScreenReader
  const selected = sanitize(choices[picker.index]?.label ?? '')
  const labelWidth =
    state.size.columns - (showsNetwork ? measureSideNetwork(state.size.columns) : 0) - listMargin
  const isClipped = measureWidth(selected) > labelWidth && !state.isScreenReader
  return (
    <>
      <Pane title={title} isFocused>
        {caption && <Paragraph>{caption}</Paragraph>}
        <ChoiceList items={choices.map(({ label }) => sanitize(label))} selected={picker.index} />
        {isClipped && <Paragraph>{abbreviateLine(selected, 3 * labelWidth, symbols.ellipsis)}</Paragraph>}
      </Pane>
      {showsNetwork && play.viewer && (
        <NetworkPane viewer={play.viewer} width={measureSideNetwork(state.size.columns)} />
      )}
    </>
  )
}
