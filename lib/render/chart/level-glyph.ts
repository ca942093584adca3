/** The block glyph for a cell filled to `height`, where `levels.length` is a full cell. */
export function pickLevelGlyph(height: number, levels: readonly string[]): string {
  if (height <= 0) return ' '
  return levels[Math.min(levels.length, Math.max(1, Math.round(height))) - 1] ?? ' '
}
