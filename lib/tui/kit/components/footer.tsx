import { Box, Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { useTheme } from '../hooks/use-theme.ts'
import { formatKeys, getKeys, type KeyBinding } from '../keys/keymap.ts'

/** A narrower footer has room to pin only the help, which names the action list's key. */
const minPinnedColumns = 60

/** The available keys, most important first. Those that don't fit are hidden, unless they're pinned. */
export function Footer({
  bindings,
  instruction,
}: {
  bindings: KeyBinding[]
  instruction?: string | undefined
}) {
  const { paint, symbols } = useTheme()
  const { columns } = useWindowSize()
  const isPinned = (binding: KeyBinding) =>
    binding.meaning === 'help' || (binding.isPinned && columns >= minPinnedColumns)
  const format = (binding: KeyBinding) => {
    const { label } = binding
    if (binding.meaning === undefined) return paint('title', `:${label}`)
    const keys = getKeys(binding).filter((key) => key !== 'shift-tab')
    return `${paint('title', formatKeys(keys, symbols))} ${label}`
  }
  const labels = bindings.filter((binding) => !isPinned(binding)).map(format)
  if (instruction) labels.unshift(paint('strong', instruction))
  const pinned = bindings.filter(isPinned).map(format)
  if (useIsScreenReaderEnabled()) return <Text>Keys: {[...labels, ...pinned].join(', ')}</Text>
  return (
    <Box height={1} flexShrink={0} paddingX={1} columnGap={2} overflowY="hidden">
      <Box flexGrow={1} flexBasis={0} flexWrap="wrap" columnGap={2}>
        {labels.map((label) => (
          <Text key={label}>{label}</Text>
        ))}
      </Box>
      <Text>{pinned.join('  ')}</Text>
    </Box>
  )
}
