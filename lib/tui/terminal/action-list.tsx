import { Text } from 'ink'
import { padEnd, sanitize } from '../../render/format/text.ts'
import { Pane } from './components/pane.tsx'
import { Screen } from './components/screen.tsx'
import { ChoiceList, SearchField } from './components/select-list.tsx'
import { getKeymap } from './current-keymap.ts'
import { useTheme } from './hooks/use-theme.ts'
import { listActions } from './keys/actions.ts'
import { formatKeys, getKeys } from './keys/keymap.ts'
import { type ScreenProps, uncover } from './state/app.ts'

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
