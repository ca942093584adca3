import { Box, Text } from 'ink'
import { useMemo } from 'react'
import { formatSnapshot } from '../../../analysis/explain/variable-edits.ts'
import { describeCall } from '../../../analysis/explain/wording.ts'
import { abbreviateLine } from '../../../common/abbreviate.ts'
import { formatJson } from '../../../common/format.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { truncateStart, wrapPlain } from '../../../render/format/text.ts'
import { nameSourceFile, renderCallListing } from '../../../render/pictures/explanation/listing.ts'
import { renderRule, toOneLine } from '../../../render/pictures/explanation/row.ts'
import { renderTimeline, scrollBlocks } from '../../../render/pictures/explanation/timeline.ts'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { Lines } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { createStepperLoader } from './effects.ts'
import { getStepperKeymap } from './keys.ts'
import {
  getCalls,
  getFocusLine,
  getMessage,
  hasVariables,
  listNames,
  messageName,
  type StepperState,
  stepperSlot,
} from './state.ts'

export const stepperScreen = defineScreen(stepperSlot, {
  View: StepperScreen,
  getKeymap: getStepperKeymap,
  effects: [createStepperLoader],
})

/** Every event of a run, with the selected one's code and variables. */
function StepperScreen({ screen: stepper, state: { size, isScreenReader } }: ScreenProps<StepperState>) {
  const theme = useTheme()
  const { entries, index, source, code, variable } = stepper
  const style = useMemo(() => ({ ...theme, width: size.columns }), [theme, size.columns])
  const calls = getCalls(stepper)
  const call = entries[index]?.call
  const focus = getFocusLine(stepper)
  const listing = useMemo(
    () => call && calls && renderCallListing(call, focus, calls, style),
    [call, focus, calls, style],
  )
  const eventRows = isScreenReader
    ? 1
    : Math.max(2, Math.floor(size.rows * (code.kind === 'absent' ? 0.55 : 0.18)))
  const first = Math.max(0, index - eventRows)
  const { header, blocks } = renderTimeline(entries.slice(first, index + eventRows), source, style, {
    selected: index - first,
    calls,
  })
  const events = isScreenReader
    ? (blocks[index - first] ?? [])
    : scrollBlocks(blocks, index - first, eventRows)
  const status = {
    loading: `Loading the code${theme.symbols.ellipsis}`,
    absent: code.kind === 'absent' ? code.reason : '',
    recorded: 'No code ran.',
  }
  const names = listNames(stepper)
  const isExpanded = variable !== undefined && names.includes(variable)
  const variableRows = hasVariables(stepper) ? Math.floor(size.rows / 7) : 1
  // The listing has scrolled past the file's name.
  const hasFiles = calls && Object.keys(calls.recording.sources).length > 1
  const place = hasFiles && focus ? `runs ${nameSourceFile(focus.file, calls)}:${focus.line}` : ''
  return (
    <Screen
      title={stepper.title}
      status={`event ${Math.min(index + 1, entries.length)} of ${entries.length}`}
    >
      <Lines lines={[...header, ...events]} />
      <Lines
        lines={[
          renderRule(
            theme.paint('strong', toOneLine(call && calls ? describeCall(call, calls) : status[code.kind])),
            place && theme.paint('quiet', truncateStart(place, style.width >> 1, theme.symbols.ellipsis)),
            style,
          ),
        ]}
      />
      {code.kind !== 'absent' && (
        <>
          <ScrollText
            render={() => listing?.rows ?? []}
            focusRow={listing?.focusRow}
            focusHeight={Math.floor(size.rows / 6)}
            resetKey={String(index)}
            isActive={!isExpanded}
            hasPageKeys
          />
          <Lines
            lines={[
              renderRule(
                isExpanded || !hasVariables(stepper) ? '' : 'After this event',
                !isExpanded && names.length > variableRows ? `${names.length - variableRows} more (v)` : '',
                style,
              ),
            ]}
          />
        </>
      )}
      {isExpanded || code.kind === 'absent' ? (
        <ScrollText
          render={() =>
            names
              .filter((name) => name === (variable ?? messageName))
              .flatMap((name) => wrapPlain(formatVariable(name, stepper), style.width))
          }
          resetKey={`${index} ${variable}`}
          hasPageKeys
        />
      ) : (
        <Box height={variableRows} flexShrink={0} flexDirection="column">
          <Text>{renderVariables(names.slice(0, variableRows), stepper, style)}</Text>
        </Box>
      )}
    </Screen>
  )
}

function renderVariables(names: string[], stepper: StepperState, { width, symbols }: RenderOptions): string {
  return names
    .map((name) => abbreviateLine(formatVariable(name, stepper), width, symbols.ellipsis))
    .join('\n')
}

function formatVariable(name: string, stepper: StepperState): string {
  if (name === messageName) return toOneLine(` ${name}: ${formatJson(getMessage(stepper)?.body)}`)
  const call = stepper.entries[stepper.index]?.call
  const value = call && getCalls(stepper)?.stateOf(call).variables.parts.get(name)
  return toOneLine(` ${name} = ${value ? formatSnapshot(value) : 'undefined'}`)
}
