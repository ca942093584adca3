import { Box } from 'ink'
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
import { formatHeadline, renderCenteredPlot } from '../../text/viewer/plot-pane.ts'
import { Pane } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { Paragraph } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import type { RunState } from '../state/run.ts'
import { MessagesPane } from './messages.tsx'
import { PropagationTable } from './propagation-table.tsx'

type ViewerProps = { viewer: RunViewerState }

/** Nodes without links or messages between them aren't worth drawing, unless the playground can still add some. */
export function hasPlot({ chart, network: { shape, index, isLive } }: RunViewerState): boolean {
  const hasEdges = isLive || shape.edges.length > 0 || index.serverMessages.length > 0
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

export function NetworkPane({ viewer, isFocused }: ViewerProps & { isFocused: boolean }) {
  const { symbols } = useTheme()
  const { columns } = useWindowSize()
  const [ref, { width }] = useBoxSize({ width: columns, height: 0 })
  const name = viewer.chart ? 'Chart' : 'Network'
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
      <RunPlot viewer={viewer} showsHistory={isFocused} />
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

export function NodePane({ viewer, isFullHeight = false }: ViewerProps & { isFullHeight?: boolean }) {
  const { rows } = useWindowSize()
  const theme = useTheme()
  const isBelowPlot = hasPlot(viewer) && !isFullHeight
  const isShort = isBelowPlot && rows < minTallPaneRows
  const title = hasPlot(viewer) ? 'Node' : 'Node (no network in this run)'
  // A short pane has its heading in the border.
  const render = (style: RenderOptions) =>
    renderSelectedNode(viewer, style)
      .slice(isShort ? 1 : 0)
      .flatMap((line) => hardWrap(line, style.width))
  return (
    <Pane
      title={isShort ? `${title} ${formatNodeHeading(viewer, theme.paint)}` : title}
      {...(isBelowPlot ? { height: isShort && !viewer.chart ? 4 : '30%' } : { isFocused: true })}
    >
      <ScrollText render={render} hasMarkerInBorder={isShort} />
    </Pane>
  )
}
