import { chunk } from 'es-toolkit/array'
import { abbreviateLine } from '../../../common/abbreviate.ts'
import { formatExactTime } from '../../../common/format.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { joinWithin, measureWidth, padEnd, pluralize } from '../../format/text.ts'
import { formatNodeLabel, renderGraph } from './graph.ts'
import type { NetworkPicture, PictureNode } from './picture.ts'

/** For example, "3 of 5 nodes have 42 · at 120 ms". Drops the last clauses to fit in `width` columns. */
export function formatNetworkHeadline(
  { at, nodes, valueLabel, isPartitioned, selectedNode }: NetworkPicture,
  { width, symbols }: RenderOptions,
): string {
  const running = nodes.filter(({ state }) => state !== 'down')
  const holders = running.filter(({ state }) => state !== 'absent').length
  const noun = running.length < nodes.length ? 'running node' : 'node'
  const describeReach = (total: string) =>
    `${holders} of ${total} ${holders === 1 ? 'has' : 'have'} ${valueLabel}`
  const reach = describeReach(pluralize(running.length, noun))
  const fittingReach =
    measureWidth(reach) <= width
      ? reach
      : abbreviateLine(describeReach(String(running.length)), width, symbols.ellipsis)
  const clauses = [
    valueLabel === undefined ? 'Network' : fittingReach,
    isPartitioned && 'partitioned',
    `at ${formatExactTime(at)}`,
    selectedNode !== undefined && `${selectedNode} selected`,
  ]
  return joinWithin(clauses, symbols.separator, width)
}

/** The graph above one line of legend. Returns undefined if the links don't fit, or if the picture is a list. */
export function renderNetworkPicture(
  picture: NetworkPicture,
  canvas: Canvas,
  { isCentered = false } = {},
): string[] | undefined {
  if (picture.shape.kind === 'list') return undefined
  const space = { ...canvas, height: canvas.height - 1 }
  const graph = renderGraph(picture, space)
  const omission =
    picture.omitsLinks && (picture.isRoute ? 'a route, not the topology' : 'some links not drawn')
  return graph && addLegend(isCentered ? center(graph, space) : graph, picture, omission, canvas)
}

function center(lines: string[], { width, height }: Canvas): string[] {
  const indent = ' '.repeat((width - Math.max(...lines.map((line) => measureWidth(line)))) / 2)
  const top = Math.floor((height - lines.length) / 2)
  return Array.from({ length: height }, (_, row) => (indent + (lines[row - top] ?? '')).trimEnd())
}

/** The nodes in rows, without links. If there's room, a list says where each node got the value. */
export function renderNodesOnly(picture: NetworkPicture, canvas: Canvas): string[] {
  const { nodes, shape, hasMarks, selectedNode } = picture
  const { paint } = canvas
  const nameWidth = Math.max(...nodes.map(({ id }) => id.length)) + Number(hasMarks)
  const sourcedWidth = 2 * nameWidth + '*  from   '.length
  const sourcedColumns = Math.ceil(nodes.length / Math.max(1, canvas.height - 1))
  const hasSources = shape.kind === 'list' && sourcedColumns * sourcedWidth <= canvas.width
  const columnWidth = hasSources ? sourcedWidth : nameWidth + '* '.length
  const columns = hasSources ? sourcedColumns : Math.max(1, Math.floor((canvas.width + 1) / columnWidth))
  const cells = nodes.map((node) => {
    const { text, tone } = formatNodeLabel(node, hasSources ? ' ' : '', canvas)
    const label = node.id === selectedNode ? paint('selected', paint(tone, text)) : paint(tone, text)
    return padEnd(hasSources && node.source ? `${label} from ${node.source}` : label, columnWidth)
  })
  const rows = chunk(cells, columns).map((row) => row.join('').trimEnd())
  const omission = shape.kind === 'list' ? 'links not drawn' : 'no room for the links'
  return addLegend(rows, { ...picture, links: [] }, omission, canvas)
}

/** The legend has only the glyphs on display. In a narrow canvas, it keeps those that are the hardest to guess. */
function addLegend(
  lines: string[],
  { nodes, links, valueLabel }: NetworkPicture,
  omission: string | false,
  { width, height, paint, symbols: { network, failed, empty } }: Canvas,
): string[] {
  const has = (state: PictureNode['state']) => nodes.some((node) => node.state === state)
  const entries = [
    omission,
    nodes.some(({ isMarked }) => isMarked) && `${failed} failed the check`,
    links.some(({ isCut }) => isCut) && `${network.partition} cut`,
    has('down') && `${network.down} down`,
    links.some(({ hasCarried }) => hasCarried) && `${network.heavy[0]} carried it`,
    has('origin') && `${network.origin} origin`,
    has('present') && `${network.present} has it`,
    has('absent') && valueLabel !== undefined && `${empty} lacks it`,
  ]
  const legend = paint('quiet', joinWithin(entries, '  ', width))
  return [...lines, ...(lines.length + 1 < height ? [''] : []), legend]
}

/** The picture in words, for screen readers. */
export function describeNetworkPicture({ nodes, links, omitsLinks }: NetworkPicture): string {
  const listNodes = (matches: (node: PictureNode) => boolean) => nodes.filter(matches).map(({ id }) => id)
  const listLinks = (field: 'hasCarried' | 'isCut') =>
    links.filter((link) => link[field]).map(({ from, to }) => `${from}-${to}`)
  const lists = {
    Origin: listNodes(({ state }) => state === 'origin'),
    'Nodes that lack the value': listNodes(({ state }) => state === 'absent'),
    'Nodes that are down': listNodes(({ state }) => state === 'down'),
    'Nodes that failed the check': listNodes(({ isMarked }) => isMarked),
    'Links that carried the value': [
      ...listLinks('hasCarried'),
      ...nodes.flatMap(({ id, source }) => (source ? `${source}-${id}` : [])),
    ],
    'Cut links': listLinks('isCut'),
  }
  const sentences = Object.entries(lists).flatMap(([name, items]) =>
    items.length > 0 ? `${name}: ${items.join(', ')}.` : [],
  )
  return [...sentences, ...(omitsLinks ? ['Some links are not listed.'] : [])].join(' ')
}
