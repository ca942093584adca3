import { useCallback } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { sanitize, wrap } from '../../../render/format/text.ts'
import {
  formatOwnProgress,
  renderBroadcastCosts,
  renderBroadcastFaults,
  renderCrdtFigures,
} from '../../../render/pictures/comparison/own-comparison.ts'
import { type Ending, renderTrackProgress } from '../../../render/print/ending-text.ts'
import { excludeOptionalTasks } from '../../../render/print/track-text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { createEndingLoader } from './effects.ts'
import { endingKeys } from './keys.ts'
import { type EndingState, type EndingTab, endingSlot, endingTabs } from './state.ts'

export const endingScreen = defineScreen(endingSlot, {
  View: EndingScreen,
  getKeymap: () => endingKeys,
  effects: [createEndingLoader],
})

const renderers: Record<EndingTab, (ending: Ending, style: RenderOptions) => string[]> = {
  'Broadcast cost': ({ comparison }, style) => renderBroadcastCosts(comparison, style),
  'Broadcast faults': ({ comparison }, style) => renderBroadcastFaults(comparison, style),
  CRDTs: ({ comparison }, style) => renderCrdtFigures(comparison, style),
  Progress: ({ entries }, style) => renderTrackProgress(entries, style),
}

function EndingScreen({ screen: ending }: ScreenProps<EndingState>) {
  const { paint, symbols } = useTheme()
  const render = useCallback(
    (style: RenderOptions) => renderContent(ending, { ...style, hideCommandHints: true }),
    [ending],
  )
  const required = excludeOptionalTasks(ending.entries)
  const passed = required.filter(({ status }) => status === 'passed').length
  const status =
    passed === required.length
      ? paint('good', `${symbols.passed} all ${passed} tasks passed`)
      : `${passed} of ${required.length} passed`
  return (
    <Screen title="Which design should I use?" status={status}>
      <Tabs names={endingTabs} selected={ending.tab} />
      <Pane isFocused>
        <ScrollText render={render} resetKey={ending.tab} />
      </Pane>
    </Screen>
  )
}

function renderContent({ tab, content }: EndingState, style: RenderOptions): string[] {
  switch (content.kind) {
    case 'measuring':
      return wrap(`${formatOwnProgress(content.progress)} Press esc to cancel.`, style.width)
    case 'error':
      return wrap(style.paint('bad', sanitize(content.message)), style.width)
    case 'measured':
      return renderers[tab](content.ending, style)
  }
}
