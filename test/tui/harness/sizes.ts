import type { Frame, Size, Terminal } from './terminal.ts'

export const sizes: Size[] = [
  { columns: 40, rows: 12 },
  { columns: 120, rows: 40 },
  { columns: 200, rows: 60 },
  { columns: 80, rows: 24 },
]

/** Whether the frame fills its window: the title on top, the footer out to the right edge, and an empty last row. */
export function fitsWindow({ size, lines }: Frame, title: string | RegExp): boolean {
  const [header = '', footer = ''] = [lines[0]?.replace(/^\W+/, ''), lines.at(-2)?.trimEnd()]
  return (
    (typeof title === 'string' ? header.startsWith(title) : title.test(header)) &&
    (footer.endsWith('? help') ? footer.length === size.columns - 1 : footer.endsWith('esc close')) &&
    lines.at(-1) === ''
  )
}

/** Resizes to four sizes, ending at 80×24. At each, waits for a frame that fits and shows the expected text. */
export async function expectAtEverySize(
  terminal: Terminal,
  title: string | RegExp,
  expected = /./,
): Promise<void> {
  for (const size of sizes) {
    terminal.resize(size)
    await terminal.waitForFrame(
      (frame) =>
        frame.size.columns === size.columns &&
        fitsWindow(frame, title) &&
        expected.test(frame.lines.join('\n')),
    )
  }
}
