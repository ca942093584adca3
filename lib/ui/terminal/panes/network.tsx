import { Box, useIsScreenReaderEnabled } from 'ink'
import type { PropsWithChildren } from 'react'
import type { EvidenceKind } from '../../../grading/checks/finding.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { hardWrap } from '../../format/text.ts'
import { buildNetworkScene } from '../../models/cluster/network-scene.ts'
import { hasReplicaState } from '../../models/cluster/network-view.ts'
import { describeCells } from '../../models/table/build-table.ts'
import { hasLatencies } from '../../models/table/latency.ts'
import { hasValueRows } from '../../models/table/node-rows.ts'
import { getNetworkSubject } from '../../models/viewer/network-subject.ts'
import { getEvidenceKind } from '../../models/viewer/table-subject.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { formatNodeHeading, renderSelectedNode } from '../../text/viewer/node-details.ts'
import { describesEveryNode, formatHeadline, renderCenteredPlot } from '../../text/viewer/plot-pane.ts'
import { Pane } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { Lines, Paragraph } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import type { RunState } from '../state/run.ts'
import { MessagesPane } from './messages.tsx'
import { PropagationTable } from './propagation-table.tsx'

type ViewerProps = { viewer: RunViewerState }

/** Nodes without links or messages between them aren't worth drawing, unless the playground can still add some. */
export function hasPlot({ chart, explanation, network: { shape, index, isLive } }: RunViewerState): boolean {
  const hasOverlay = explanation?.check.shows === 'tree'
  const hasEdges = isLive || hasOverlay || shape.edges.length > 0 || index.serverMessages.length > 0
  return chart !== undefined || (shape.order.length > 1 && hasEdges)
}

const tableTitles: Record<EvidenceKind, string> = {
  replicas: 'Propagation table',
  traffic: 'Traffic',
  messages: 'Messages behind the failure',
  requests: 'Requests',
  tree: 'Tree',
}

/** If the run has neither a failure nor replica state, shows the task's chart or the messages instead. */
export function TablePane({ viewer, mode }: ViewerProps & { mode: RunState['tableMode'] }) {
  const { symbols } = useTheme()
  const { network, chart } = viewer
  const kind = mode === 'overview' || !hasReplicaState(network) ? getEvidenceKind(viewer) : 'replicas'
  if (kind === 'replicas' && !hasReplicaState(network))
    return chart ? <NetworkPane viewer={viewer} isFocused /> : <MessagesPane viewer={viewer} isFocused />
  const name = kind === 'replicas' && chart ? 'Membership table' : tableTitles[kind]
  // One character can stand for a latency, but not for a stored value or an incarnation.
  const hasCellText = mode === 'nodes' || !hasValueRows(network) || hasLatencies(network)
  const hasCaption = kind === 'replicas' && mode !== 'rounds' && hasCellText
  return (
    <Pane title={hasCaption ? name + symbols.separator + describeCells(network) : name} isFocused>
      <PropagationTable viewer={viewer} mode={mode} hasBanner={!network.isLive} />
    </Pane>
  )
}

/** The border, padding and spaces around a title, in columns. */
const titleMargin = 6

/** `children` replace the plot. */
export function NetworkPane({
  viewer,
  isFocused,
  children,
}: PropsWithChildren<ViewerProps & { isFocused: boolean }>) {
  const { symbols } = useTheme()
  const { columns } = useWindowSize()
  const [ref, { width }] = useBoxSize({ width: columns, height: 0 })
  const name = viewer.chart?.plot(viewer.node).title ?? 'Network'
  // The border saves a line, but can't wrap a chart's summary or a playground's list of faults.
  const isInBorder = !viewer.chart && !viewer.network.isLive
  const headline = formatHeadline(
    viewer,
    symbols.separator,
    isInBorder ? { prefix: `${name} `, width: width - titleMargin } : {},
  )
  return (
    <Pane ref={ref} title={isInBorder ? headline : name} isFocused={isFocused}>
      {!isInBorder && <Paragraph>{headline}</Paragraph>}
      {children ?? <RunPlot viewer={viewer} showsHistory={isFocused} />}
    </Pane>
  )
}

/** An optional plot only uses leftover space, and is omitted if that's too small. */
export function RunPlot({
  viewer,
  isOptional = false,
  showsHistory = false,
}: ViewerProps & { isOptional?: boolean; showsHistory?: boolean }) {
  const draw = isOptional ? drawPlotIfItFits : renderCenteredPlot
  return (
    <Box flexGrow={1} flexBasis={0} aria-hidden>
      <Plot draw={(canvas) => draw(viewer, canvas, showsHistory)} />
    </Box>
  )
}

export function drawPlotIfItFits(viewer: RunViewerState, canvas: Canvas): string[] {
  const { network, flow, cursor } = getNetworkSubject(viewer)
  const fits =
    !viewer.chart && buildNetworkScene(network, flow, cursor, { ...canvas, height: canvas.height - 2 })
  return fits ? renderCenteredPlot(viewer, canvas) : []
}

/** In a shorter window, the network needs most of the lines. */
const minTallPaneRows = 32
const minNodeHeight = 4

/** The rows and columns that a pane's border and padding take. */
const frame = { height: 2, width: 4 }

/** The network above the selected node, whose pane grows into the rows that the picture doesn't need. */
export function NetworkAndNodePanes({ viewer }: ViewerProps) {
  const theme = useTheme()
  const { rows } = useWindowSize()
  const [ref, size] = useBoxSize()
  const isScreenReader = useIsScreenReaderEnabled()
  const isNodeOptional =
    hasPlot(viewer) && !isScreenReader && describesEveryNode(viewer, size.width - frame.width)
  const shortNodeHeight = isNodeOptional ? 0 : minNodeHeight
  const reservedRows = rows < minTallPaneRows ? shortNodeHeight : 8
  const canvas = {
    ...theme,
    width: size.width - frame.width,
    height: size.height - frame.height - reservedRows,
  }
  if (canvas.width <= 0 || canvas.height <= 0) return <Box ref={ref} flexGrow={1} flexBasis={0} />
  // The picture's canvas doesn't depend on the node, so that it stays still during playback.
  const plot = hasPlot(viewer) ? renderCenteredPlot(viewer, canvas, true) : undefined
  const spareRows = plot ? canvas.height - plot.length : Math.floor(canvas.height / 4)
  const neededHeight = renderNodeFields(viewer, canvas).length + frame.height
  const nodeHeight = Math.min(neededHeight, reservedRows + spareRows)
  const isNodeReadable = neededHeight > frame.height && nodeHeight >= Math.min(neededHeight, minNodeHeight)
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0}>
      {plot ? (
        <NetworkPane viewer={viewer} isFocused>
          <Box flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden" aria-hidden>
            <Lines lines={plot} />
          </Box>
        </NetworkPane>
      ) : (
        <MessagesPane viewer={viewer} isFocused />
      )}
      {(isNodeReadable || !plot || isScreenReader) && <NodePane viewer={viewer} height={nodeHeight} />}
    </Box>
  )
}

/** Omits the heading, which goes in the pane's border. */
function renderNodeFields(viewer: RunViewerState, style: RenderOptions): string[] {
  return renderSelectedNode(viewer, style)
    .slice(1)
    .flatMap((line) => hardWrap(line, style.width))
}

/** Without a `height`, the pane takes the free space and the focus. */
export function NodePane({ viewer, height }: ViewerProps & { height?: number | string }) {
  const { paint } = useTheme()
  const note = hasPlot(viewer) ? '' : ' (no network in this run)'
  return (
    <Pane
      title={`Node ${formatNodeHeading(viewer, paint)}${note}`}
      {...(height ? { height } : { isFocused: true })}
    >
      <ScrollText render={(style) => renderNodeFields(viewer, style)} hasMarkerInBorder />
    </Pane>
  )
}
