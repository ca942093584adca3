import { useCallback } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap } from '../../../render/format/text.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { renderSelectedNode } from '../../kit/panes/node-details.ts'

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
