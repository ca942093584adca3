import { pairwise } from '../../../common/collections.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { type CellPosition, layoutGrid, type NetworkLayout, type NodeSpacing } from './grid-layout.ts'
import type { NetworkPicture, PictureNode } from './picture.ts'
import { layoutTree } from './tree-layout.ts'

/** From the most spacious to the most compact. `space` goes between a node's glyph and its name. */
const densities = [
  { space: ' ', gap: 7, rowHeight: 2 },
  { space: ' ', gap: 5, rowHeight: 2 },
  { space: ' ', gap: 4, rowHeight: 1 },
  { space: '', gap: 3, rowHeight: 1 },
  { space: '', gap: 2, rowHeight: 1 },
]

/** Draws the nodes and their links in the first layout that fits. Returns undefined if none does. */
export function renderGraph(picture: NetworkPicture, canvas: Canvas): string[] | undefined {
  const { shape, nodes, hasMarks } = picture
  const { width, height } = canvas
  // Leaves room for a mark, so that nodes don't move when it appears.
  const nameWidth = Math.max(...nodes.map(({ id }) => id.length)) + Number(hasMarks)
  // A tree reads best if a node's column is its distance from the origin.
  const arrangements: ((spacing: NodeSpacing) => NetworkLayout)[] =
    shape.kind === 'tree'
      ? [
          (spacing) => layoutTree(picture, shape.root, spacing, Infinity),
          (spacing) => layoutTree(picture, shape.root, spacing, height),
          (spacing) => layoutTree(picture, undefined, spacing, height),
        ]
      : [(spacing) => layoutGrid(picture, spacing, width)]
  for (const arrange of arrangements)
    for (const { space, gap, rowHeight } of densities) {
      const labelWidth = 1 + space.length + nameWidth
      const layout = arrange({ labelWidth, gap, rowHeight })
      const fits = [...layout.positions.values()].every(({ x, y }) => x + labelWidth <= width && y < height)
      if (fits) return drawLayout(picture, layout, space, canvas)
    }
  return undefined
}

export function formatNodeLabel(
  { id, state, isMarked }: PictureNode,
  space: string,
  { symbols }: RenderOptions,
): { text: string; tone: Tone } {
  const glyph = state === 'absent' ? symbols.empty : symbols.network[state]
  const tone = ({ origin: 'accent', present: 'accent', absent: 'strong', down: 'warn' } as const)[state]
  return { text: glyph + space + id + (isMarked ? symbols.failed : ''), tone: isMarked ? 'bad' : tone }
}

/** A cell shows its `text`, or else the links that leave it: up, right, down and left, each 0 (none) to 2 (heavy). */
type Cell = { arms: number[]; text?: string }

const armIndex = { up: 0, right: 1, down: 2, left: 3 }

function drawLayout(
  { nodes, links, selectedNode }: NetworkPicture,
  { positions, getWire }: NetworkLayout,
  space: string,
  style: RenderOptions,
): string[] {
  const { paint, symbols } = style
  const rows: Cell[][] = []
  function getCell({ x, y }: CellPosition): Cell {
    rows[y] ??= []
    rows[y][x] ??= { arms: [0, 0, 0, 0] }
    return rows[y][x]
  }

  for (const node of nodes) {
    const { x, y } = positions.get(node.id) as CellPosition
    const { text, tone } = formatNodeLabel(node, space, style)
    const label = paint(tone, text)
    // The first cell holds the whole label, so the others that it covers print nothing.
    for (let offset = 1; offset < text.length + space.length; offset++)
      getCell({ x: x + offset, y }).text = offset < text.length ? '' : space
    getCell({ x, y }).text = node.id === selectedNode ? paint('selected', label) : label
  }
  for (const { from, to, hasCarried, isCut } of links) {
    const segments = pairwise(getWire(from, to)).map(([start, end]) => listCells(start, end))
    for (const [a, b] of segments.flatMap((segment) => pairwise(segment))) {
      const vertical = b.y < a.y ? armIndex.up : armIndex.down
      const horizontal = b.x > a.x ? armIndex.right : armIndex.left
      const arm = a.x === b.x ? vertical : horizontal
      addArm(getCell(a), arm, hasCarried)
      addArm(getCell(b), (arm + 2) % 4, hasCarried)
    }
    if (!isCut) continue
    // Links to siblings can share their earlier segments, so the partition's glyph goes on the last one.
    const own = (segments.at(-1) ?? []).slice(1).filter((cell) => getCell(cell).text === undefined)
    const middle = own[Math.floor(own.length / 2)]
    if (middle) getCell(middle).text = paint('warn', symbols.network.partition)
  }
  return Array.from(rows, (row = []) =>
    Array.from(row, (cell) => (cell ? (cell.text ?? formatArms(cell.arms, style)) : ' '))
      .join('')
      .trimEnd(),
  )
}

function addArm({ arms }: Cell, arm: number, isHeavy: boolean): void {
  arms[arm] = Math.max(arms[arm] ?? 0, isHeavy ? 2 : 1)
}

/** The cells of a horizontal or vertical segment, including both ends. */
function listCells(start: CellPosition, end: CellPosition): CellPosition[] {
  const dx = end.x - start.x
  const dy = end.y - start.y
  return Array.from({ length: Math.abs(dx + dy) + 1 }, (_, distance) => ({
    x: start.x + distance * Math.sign(dx),
    y: start.y + distance * Math.sign(dy),
  }))
}

function formatArms(arms: number[], { paint, symbols: { network } }: RenderOptions): string {
  const [up = 0, right = 0, down = 0, left = 0] = arms
  const isHeavy = arms.includes(2)
  const [horizontal, vertical] = isHeavy ? network.heavy : network.used
  const junction = network.junctions.charAt(up + 3 * right + 9 * down + 27 * left)
  const glyph = up + down === 0 ? horizontal : left + right === 0 ? vertical : junction
  return paint(isHeavy ? 'accent' : 'quiet', glyph)
}
