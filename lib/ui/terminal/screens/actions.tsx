import { Text } from 'ink'
import { padEnd, sanitize } from '../../format/text.ts'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ChoiceList, SearchField } from '../components/select-list.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { listActions } from '../keys/actions.ts'
import { getScreenKeymap } from '../keys/current-keymap.ts'
import { formatKeys, getDisabledReason, getKeys } from '../keys/keymap.ts'
import type { AppState } from '../state/app.ts'

export function ActionListScreen({ state }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  if (!state.actionList) return null
  const items = listActions(getScreenKeymap(state), state).map((binding) => {
    const key = padEnd(formatKeys(getKeys(binding), symbols), 6)
    const description = sanitize(binding.description ?? '')
    return getDisabledReason(binding, state) === undefined
      ? paint('title', key) + description
      : paint('quiet', `${key}${description} (unavailable)`)
  })
  return (
    <Screen title="Actions">
      <Pane isFocused>
        <SearchField prompt=":" query={state.actionList.query} isFocused />
        {items.length === 0 ? (
          <Text>No action on this screen matches.</Text>
        ) : (
          <ChoiceList items={items} selected={state.actionList.index} />
        )}
      </Pane>
    </Screen>
  )
}
