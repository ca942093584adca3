import { Screen } from '../components/screen.tsx'
import type { AppState } from '../state.ts'

// LEGACY placeholder: port screen.ts here, then delete it.
export function FanoutScreen({ state }: { state: AppState }) {
  return <Screen title={state.screen}>{null}</Screen>
}
