import { Text } from 'ink'
import { listChallengeRows, summarizeChallenges } from '../../../render/print/challenge-list.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { SelectList } from '../../kit/components/select-list.tsx'
import { Paragraph } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { loadChallenges } from './effects.ts'
import { getChallengesKeymap, listEntries } from './keys.ts'
import { type ChallengesState, challengesSlot } from './state.ts'

export const challengesScreen = defineScreen(challengesSlot, {
  View: ChallengesScreen,
  getKeymap: getChallengesKeymap,
  opensOn: { 'challenge-list': loadChallenges },
})

/** The pane's border and padding, and the pointer. */
const listMargin = 5
const maxListWidth = 75

function ChallengesScreen({ screen, state }: ScreenProps<ChallengesState>) {
  const theme = useTheme()
  const entries = listEntries(screen, state)
  const entry = entries[screen.selected]
  const width = Math.min(maxListWidth, state.size.columns - listMargin)
  const rows = listChallengeRows(entries, { ...theme, width, hideCommandHints: true })
  return (
    <Screen title="Challenges" status={summarizeChallenges(entries)}>
      <Pane isFocused>
        {state.isScreenReader ? (
          <Text>{entry && `${entry.task.number} ${entry.spec.title}, ${entry.status}`}</Text>
        ) : (
          <SelectList
            items={rows.map((row) => (row.entry ? row.text : { heading: row.text }))}
            selected={screen.selected}
          />
        )}
      </Pane>
      {entry && state.size.rows >= 20 && (
        <Pane title="You play the network" height={4}>
          <Paragraph>{entry.spec.goal}</Paragraph>
        </Pane>
      )}
    </Screen>
  )
}
