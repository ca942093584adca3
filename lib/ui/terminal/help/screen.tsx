import { Field } from '../components/field.tsx'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { getScreenKeymap } from '../keys/current-keymap.ts'
import { formatKeys, getDisabledReason } from '../keys/keymap.ts'
import type { AppState } from '../state.ts'

/** Every key of the current screen, with the reason if it's unavailable. */
export function HelpScreen({ state }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  const rows = getScreenKeymap(state).bindings.map((binding) => ({
    keys: formatKeys(binding.keys, symbols),
    help: binding.help,
    reason: getDisabledReason(binding, state),
  }))
  const keysWidth = Math.max(...rows.map(({ keys }) => keys.length)) + 1
  return (
    <Screen title="Keys">
      <Pane>
        <ScrollView>
          {rows.map(({ keys, help, reason }) => (
            <Field key={keys} label={paint('accent', keys)} labelWidth={keysWidth}>
              {reason === undefined ? help : paint('quiet', `${help}. ${reason}`)}
            </Field>
          ))}
        </ScrollView>
      </Pane>
    </Screen>
  )
}
