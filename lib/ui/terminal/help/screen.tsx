import { Text } from 'ink'
import { describeHelpSection, renderHelp } from '../../text/help-text.ts'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import type { AppState } from '../state.ts'
import { listHelpSections } from './sections.ts'

const screenNames: Record<string, string> = {
  track: 'task list',
  lww: 'lost write',
  play: 'playground',
}

export function HelpScreen({ state }: { state: AppState }) {
  const name = state.hintLevel === undefined ? (screenNames[state.screen] ?? state.screen) : 'hints'
  const sections = listHelpSections(state, useTheme())
  const insidePane = { width: state.size.columns - 4, height: state.size.rows - 5 }
  return (
    <Screen title={`Keys for the ${name} screen`}>
      {state.isScreenReader ? (
        // A screen reader gets every row at once.
        <Text>{sections.flatMap(describeHelpSection).join('\n')}</Text>
      ) : (
        <Pane isFocused>
          <ScrollText estimatedSize={insidePane} render={(style) => renderHelp(sections, style)} />
        </Pane>
      )}
    </Screen>
  )
}
