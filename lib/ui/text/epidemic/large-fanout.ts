const glyphs: Record<string, string[]> = {
  K: ['█ ▄▀', '█▀▄ ', '▀  ▀'],
  '=': [' ▄▄▄ ', ' ▄▄▄ ', '     '],
  0: ['█▀█', '█ █', '▀▀▀'],
  1: ['▄█ ', ' █ ', '▀▀▀'],
  2: ['▀▀█', '█▀▀', '▀▀▀'],
  3: ['▀▀█', '▀▀█', '▀▀▀'],
  4: ['█ █', '▀▀█', '  ▀'],
  5: ['█▀▀', '▀▀█', '▀▀▀'],
  6: ['█▀▀', '█▀█', '▀▀▀'],
  7: ['▀▀█', '  █', '  ▀'],
  8: ['█▀█', '█▀█', '▀▀▀'],
  9: ['█▀█', '▀▀█', '▀▀▀'],
}

/** "K = 3" in block letters, three rows tall. */
export function renderLargeFanout(fanout: number): string[] {
  return [0, 1, 2].map((row) => Array.from(`K=${fanout}`, (character) => glyphs[character]?.[row]).join(' '))
}
