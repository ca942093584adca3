import { Box } from 'ink'
import { Field } from '../components/field.tsx'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import type { AppState } from '../state.ts'
import { listHelpSections } from './sections.ts'

const screenNames: Record<string, string> = { track: 'task list', lww: 'lost write', order: 'quiz' }

export function HelpScreen({ state }: { state: AppState }) {
  const theme = useTheme()
  const name = state.hintLevel === undefined ? (screenNames[state.screen] ?? state.screen) : 'hints'
  const panes = listHelpSections(state, theme).map(({ title, rows }) => (
    <Pane key={title} title={title} fitsContent>
      {rows.map(({ label, text }) => (
        <Field key={label} label={label} labelWidth={state.size.columns < 60 ? 3 : 14}>
          {text}
        </Field>
      ))}
    </Pane>
  ))
  const half = Math.ceil(panes.length / 2)
  const isWide = state.size.columns >= 110 && !state.isScreenReader
  return (
    <Screen title={`Keys for the ${name} screen`}>
      <ScrollView>
        <Box>
          {(isWide ? [panes.slice(0, half), panes.slice(half)] : [panes]).map((column) => (
            <Box key={column[0]?.key} flexDirection="column" flexGrow={1} flexBasis={0}>
              {column}
            </Box>
          ))}
        </Box>
      </ScrollView>
    </Screen>
  )
}
