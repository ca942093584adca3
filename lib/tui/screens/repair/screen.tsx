import type { RenderOptions } from '../../../render/format/render-options.ts'
import { formatPath, wrap } from '../../../render/format/text.ts'
import { renderFixes, renderRepair } from '../../../render/print/repair-text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { createRepairEffects, loadRepair } from './effects.ts'
import { getRepairKeymap } from './keys.ts'
import { isChecking, type RepairState, repairSlot } from './state.ts'

export const repairScreen = defineScreen(repairSlot, {
  View: RepairScreen,
  getKeymap: getRepairKeymap,
  effects: [createRepairEffects],
  opensOn: { repair: loadRepair },
})

function RepairScreen({ screen, state }: ScreenProps<RepairState>) {
  const { paint, symbols } = useTheme()
  const { repair, result, error, showsFix } = screen
  const { task, spec, file } = repair
  const render = (style: RenderOptions) => [
    ...wrap(`Edit ${paint('accent', formatPath(file, state.baseFolder))}. Each save checks it.`, style.width),
    '',
    ...(showsFix ? [...renderFixes(repair, style), ''] : []),
    ...(error
      ? wrap(paint('bad', error), style.width)
      : renderRepair(repair, result, { ...style, hideCommandHints: true }, { showsFix })),
  ]
  return (
    <Screen
      title={`Repair${symbols.separator}${task.number} ${spec.title}`}
      status={isChecking(screen) ? 'checking' : ''}
    >
      <Pane isFocused>
        <ScrollText render={render} />
      </Pane>
    </Screen>
  )
}
