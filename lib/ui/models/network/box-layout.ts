import type { LayoutBounds } from '../cluster/node-layout.ts'
import type { BoxArrangement } from './box-arrangement.ts'

/** The columns and lines of a box's borders. */
export type NodeBox = { node: string; left: number; right: number; top: number; bottom: number }

/** The lines from `top` through `bottom` between two boxes, with one line for each direction of their link. */
export type LinkBand = {
  left: NodeBox
  right: NodeBox
  top: number
  rightwardY: number
  leftwardY: number
  bottom: number
}

/** In character cells. Boxes and arrows that have no room for words get glyphs. */
export type BoxLayout = LayoutBounds & {
  boxes: NodeBox[]
  bands: LinkBand[]
  hasBoxWords: boolean
  hasArrowWords: boolean
}

/** The borders and a space inside each. */
export const boxMargin = 4
const maxBoxWidth = 18
const minGap = 4
const minWordedGap = 15
const roomyGap = 34
const maxGap = 52

/**
 * `textWidth` is the longest word that a box must hold. The boxes get a third line of text if the picture then fits in
 * `preferredHeight`. Returns undefined if it doesn't fit in `bounds`.
 */
export function layoutBoxes(
  arrangement: BoxArrangement,
  textWidth: number,
  bounds: LayoutBounds,
  preferredHeight: number,
): BoxLayout | undefined {
  const { left, middle, right } = arrangement
  const columns = middle.length > 0 ? 3 : 2
  const measureGap = (boxWidth: number) => Math.floor((bounds.width - columns * boxWidth) / (columns - 1))
  const hasBoxWords = measureGap(textWidth + boxMargin) >= minWordedGap
  const nameWidth = Math.max(...[left, ...middle, right].map((node) => node.length))
  let boxWidth = (hasBoxWords ? textWidth : nameWidth) + boxMargin
  while (hasBoxWords && boxWidth < maxBoxWidth && measureGap(boxWidth + 1) >= roomyGap) boxWidth++
  const gap = Math.min(maxGap, measureGap(boxWidth))
  const tall = placeBoxes(arrangement, boxWidth, gap, 5)
  const layout = tall.height <= preferredHeight ? tall : placeBoxes(arrangement, boxWidth, gap, 4)
  return gap >= minGap && layout.height <= bounds.height
    ? { ...layout, hasBoxWords, hasArrowWords: gap >= minWordedGap }
    : undefined
}

function placeBoxes(
  arrangement: BoxArrangement,
  boxWidth: number,
  gap: number,
  boxHeight: number,
): Omit<BoxLayout, 'hasBoxWords' | 'hasArrowWords'> {
  function createBox(node: string, column: number, top: number, height: number): NodeBox {
    const left = column * (boxWidth + gap)
    return { node, left, right: left + boxWidth - 1, top, bottom: top + height - 1 }
  }

  const middle = arrangement.middle.map((node, index) => createBox(node, 1, index * boxHeight, boxHeight))
  const stackHeight = Math.max(1, middle.length) * boxHeight
  const hasUnderpass = middle.length > 0 && arrangement.hasOuterLink
  // A link below the middle boxes adds a line for each direction, and one for the outer boxes' borders.
  const height = stackHeight + (hasUnderpass ? 3 : 0)
  const left = createBox(arrangement.left, 0, 0, height)
  const right = createBox(arrangement.right, middle.length > 0 ? 2 : 1, 0, height)
  const bands = middle.flatMap((box) => [createBand(left, box, box), createBand(box, right, box)])
  if (middle.length === 0) bands.push(createBand(left, right, left))
  if (hasUnderpass)
    bands.push({
      left,
      right,
      top: stackHeight,
      rightwardY: stackHeight,
      leftwardY: stackHeight + 1,
      bottom: height - 1,
    })
  return { boxes: [left, ...middle, right], bands, width: right.right + 1, height }
}

function createBand(left: NodeBox, right: NodeBox, { top, bottom }: NodeBox): LinkBand {
  return { left, right, top, rightwardY: top + 1, leftwardY: bottom - 1, bottom }
}
