import { Box } from 'ink'
import { formatExactTime } from '../../../../common/format.ts'
import type { VariableHistoryEntry } from '../../../../grading/report/variable-history.ts'
import { renderHistory } from '../../../text/report/history-text.ts'
import { Lines } from '../../components/text.tsx'
import { useBoxSize } from '../../hooks/use-box-size.ts'
import { useTheme } from '../../hooks/use-theme.ts'

export function VariableHistory({ history, file }: { history: VariableHistoryEntry[]; file: string }) {
  const theme = useTheme()
  const [ref, { width }] = useBoxSize()
  return (
    <Box ref={ref} marginTop={1} marginLeft={2} flexDirection="column">
      {width > 0 && (
        <Lines lines={renderHistory(history, file, { ...theme, width, formatTime: formatExactTime })} />
      )}
    </Box>
  )
}
