import type { FrameCell } from '../../../analysis/table/frame.ts'
import { getTone } from '../../../render/format/cells.ts'

/** The terminal's tone for a cell, as a class name. */
export function getCellClass(cell: FrameCell): string | undefined {
  const tone = getTone(cell)
  return tone === 'quiet' ? 'muted' : tone
}

export function Legend({ entries }: { entries: string[] }) {
  return (
    <ul className="legend">
      {entries.map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  )
}
