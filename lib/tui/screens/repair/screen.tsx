import type { RenderOptions } from '../../../render/format/render-options.ts'
import { formatPath, wrap } from '../../../render/format/text.ts'
import { renderRepair } from '../../../render/print/repair-text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import type { ScreenProps } from '../../kit/store/state.ts'
import { isChecking } from './state.ts'

export function RepairScreen({ screen, state }: ScreenProps<'repair'>) {
  const { paint, symbols } = useTheme()
  const { repair, result, error } = screen
  const { task, spec, file } = repair
  const render = (style: RenderOptions) => [
    ...wrap(`Edit ${paint('accent', formatPath(file, state.baseFolder))}. Each save checks it.`, style.width),
    '',
    ...(error
      ? wrap(paint('bad', error), style.width)
      : renderRepair(repair, result, { ...style, hideCommandHints: true })),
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
