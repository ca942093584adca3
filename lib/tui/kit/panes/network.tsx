import { Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { buildNetworkPicture } from '../../../render/pictures/network/picture.ts'
import {
  describeNetworkPicture,
  formatNetworkHeadline,
  renderNetworkPicture,
  renderNodesOnly,
} from '../../../render/pictures/network/picture-text.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Pane } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { useTheme } from '../hooks/use-theme.ts'

type NetworkPaneProps = { viewer: RunViewerState; isFocused?: boolean; width?: number }

/** The border, padding and spaces around a title, in columns. */
const titleMargin = 6

/** Without a `width`, the pane spans the window. */
export function NetworkPane({ viewer, isFocused = false, width }: NetworkPaneProps) {
  const theme = useTheme()
  const { columns } = useWindowSize()
  const isScreenReader = useIsScreenReaderEnabled()
  const picture = buildNetworkPicture(viewer)
  const title = formatNetworkHeadline(picture, { ...theme, width: (width ?? columns) - titleMargin })
  return (
    <Pane title={title} isFocused={isFocused} {...(width && { width })}>
      {isScreenReader ? (
        <Text>{describeNetworkPicture(picture)}</Text>
      ) : (
        <Plot
          draw={(canvas) =>
            renderNetworkPicture(picture, canvas, { isCentered: true }) ?? renderNodesOnly(picture, canvas)
          }
        />
      )}
    </Pane>
  )
}
