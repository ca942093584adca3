import { Text } from 'ink'
import { padEnd, sanitize } from '../../../render/format/text.ts'
import { getKeymap } from '../../app/screens.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ChoiceList, SearchField } from '../../kit/components/select-list.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { formatKeys, getKeys } from '../../kit/keys/keymap.ts'
import { type ScreenProps, uncover } from '../../kit/store/state.ts'
import { listActions } from './keys.ts'

export function ActionListScreen({ screen: { query, index }, state }: ScreenProps<'actions'>) {
  const { paint, symbols } = useTheme()
  const items = listActions(getKeymap(uncover(state)), query).map((binding) => {
    const key = padEnd(formatKeys(getKeys(binding), symbols), 6)
    const description = sanitize(binding.description ?? '')
    return !binding.isUnavailable
      ? paint('title', key) + description
      : paint('quiet', `${key}${description} (unavailable)`)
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
      </Pane>
    </Screen>
  )
}
