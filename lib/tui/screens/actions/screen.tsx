import { Text } from 'ink'
import { padEnd, sanitize } from '../../../render/format/text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ChoiceList, SearchField } from '../../kit/components/select-list.tsx'
import { defineScreen, type OverlayProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { emptyText } from '../../kit/keys/edit-text.ts'
import { formatKeys, getKeys, getUnavailableReason } from '../../kit/keys/keymap.ts'
import { getActionListKeymap, listActions } from './keys.ts'
import { type ActionsState, actionsSlot } from './state.ts'

export const actionsScreen = defineScreen(actionsSlot, {
  View: ActionListScreen,
  getKeymap: (list, _, getCoveredKeymap) => getActionListKeymap(list, getCoveredKeymap()),
  opensOn: {
    actions: (_, { dispatch }) => dispatch(actionsSlot.push({ query: emptyText, index: 0 })),
  },
})

function ActionListScreen({ screen: { query, index }, getCoveredKeymap }: OverlayProps<ActionsState>) {
  const { paint, symbols } = useTheme()
  const actions = listActions(getCoveredKeymap(), query.text)
  const reason = actions[index] && getUnavailableReason(actions[index])
  const items = actions.map((binding) => {
    const key = padEnd(formatKeys(getKeys(binding), symbols), 6)
    const description = sanitize(binding.description ?? '')
    return !binding.isUnavailable ? paint('title', key) + description : paint('quiet', key + description)
  })
  return (
    <Screen title="Actions">
      <Pane isFocused>
        <SearchField prompt=":" query={query} isFocused />
        {items.length === 0 ? (
          <Text>No action on this screen matches.</Text>
        ) : (
          <ChoiceList items={items} selected={index} />
        )}
        {reason ? <Text>{paint('warn', sanitize(reason))}</Text> : null}
      </Pane>
    </Screen>
  )
}
