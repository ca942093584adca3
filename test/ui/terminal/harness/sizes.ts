import type { Size, Terminal } from './terminal.ts'

const sizes: Size[] = [
  { columns: 40, rows: 12 },
  { columns: 120, rows: 40 },
  { columns: 200, rows: 60 },
  { columns: 80, rows: 24 },
]

/** Resizes the window four times. Each time the title must be on top, the keys at the bottom, and `wanted` in view. */
export async function atEverySize(terminal: Terminal, title: string, wanted = /./): Promise<void> {
  for (const size of sizes) {
    terminal.resize(size)
    await terminal.drawn(
      ({ size: { columns }, lines }) =>
        columns === size.columns &&
        lines[0]?.startsWith(title) === true &&
        /keys$|close/.test(lines.at(-2) ?? '') &&
        lines.at(-1) === '' &&
        wanted.test(lines.join('\n')),
    )
  }
}
