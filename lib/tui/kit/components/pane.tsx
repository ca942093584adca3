import { Box, type BoxProps, Text } from 'ink'
import type { ReactNode } from 'react'
import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { useTheme } from '../hooks/use-theme.ts'

type PaneProps = BoxProps & {
  title?: string
  isFocused?: boolean
  fitsContent?: boolean
  children: ReactNode
}

/** A bordered box with its title in the top border. It shares the free space unless it has a size or fits its content. */
export function Pane({ title, isFocused = false, fitsContent = false, children, ...layout }: PaneProps) {
  const { paint, symbols } = useTheme()
  const isFixed = fitsContent || layout.width !== undefined || layout.height !== undefined
  return (
    <Box
      flexDirection="column"
      paddingX={1}
      borderStyle={symbols.rule === unicodeSymbols.rule ? 'round' : 'classic'}
      {...(isFocused ? { borderColor: 'cyan' } : { borderDimColor: true })}
      {...(isFixed ? { flexShrink: 0 } : { flexGrow: 1, flexBasis: 0 })}
      {...layout}
    >
      {title && (
        <Box marginTop={-1} flexShrink={0}>
          <Text wrap="truncate"> {paint(isFocused ? 'title' : 'strong', title)} </Text>
        </Box>
      )}
      {children}
    </Box>
  )
}

/** A pane's border and padding, in columns. */
export const paneMargin = 4
