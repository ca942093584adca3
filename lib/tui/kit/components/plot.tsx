import { Box } from 'ink'
import type { Canvas } from '../../../render/format/render-options.ts'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { Lines } from './text.tsx'

/** Fills the remaining space with a drawing that adapts to its canvas. */
export function Plot({ draw }: { draw: (canvas: Canvas) => string[] }) {
  const theme = useTheme()
  const [ref, size] = useBoxSize()
  const lines = size.width > 0 && size.height > 0 ? draw({ ...theme, ...size }) : []
  const fits = lines.length <= size.height
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden">
      <Lines lines={fits ? lines : [...lines.slice(0, size.height - 1), theme.symbols.ellipsis]} />
    </Box>
  )
}
