import { useCallback } from 'react'
import type { RenderOptions } from '../../format/render-options.ts'
import { hardWrap } from '../../format/text.ts'
import { Pane } from '../../terminal/components/pane.tsx'
import { ScrollText } from '../../terminal/components/scroll-view.tsx'
import { renderSelectedNode } from '../../terminal/panes/node-details.ts'
import type { RunViewerState } from '../../viewer/viewer-state.ts'

export function DetailsPane({ viewer }: { viewer: RunViewerState }) {
  const render = useCallback(
    (style: RenderOptions) =>
      renderSelectedNode(viewer, style).flatMap((line) => hardWrap(line, style.width)),
    [viewer],
  )
  return (
    <Pane title="Node state" isFocused>
      <ScrollText key={viewer.at} render={render} />
    </Pane>
  )
}
