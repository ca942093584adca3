import type { ComponentType } from 'react'
import type { Keymap, ScreenRequest } from './keys/keymap.ts'
import type { AppState } from './store/state.ts'
import type { AppStore, StoreEffect } from './store/store.ts'

export type RequestHandlers = {
  [Kind in ScreenRequest['kind']]?: (request: ScreenRequest & { kind: Kind }, store: AppStore) => unknown
}

export type ScreenProps<State> = { screen: State; state: AppState }

/** `getCoveredKeymap` gives the keymap of the screen below. */
export type OverlayProps<State> = ScreenProps<State> & { getCoveredKeymap(): Keymap }

type ScreenParts<State, Handlers> = {
  View: ComponentType<OverlayProps<State>>
  getKeymap(screen: State, state: AppState, getCoveredKeymap: () => Keymap): Keymap
  /** Each is created once per session. */
  effects?: ((store: AppStore) => StoreEffect | StoreEffect[])[]
  opensOn?: Handlers & RequestHandlers
}

/** Joins a screen's parts, so that the app can use them without knowing the type of its state. */
export function defineScreen<State, Handlers extends RequestHandlers = Record<never, never>>(
  slot: { kind: string; find(state: AppState): State | undefined },
  { View, getKeymap, ...parts }: ScreenParts<NoInfer<State>, Handlers>,
) {
  function show(state: AppState, getCoveredKeymap: () => Keymap) {
    const screen = slot.find(state)
    if (screen === undefined) return undefined
    return {
      view: <View screen={screen} state={state} getCoveredKeymap={getCoveredKeymap} />,
      getKeymap: () => getKeymap(screen, state, getCoveredKeymap),
    }
  }
  const opensOn: Handlers | undefined = parts.opensOn
  return { ...parts, opensOn, kind: slot.kind, show }
}
