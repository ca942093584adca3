import { setTimeout as sleep } from 'node:timers/promises'
import type { Terminal } from '../tui/harness/terminal.ts'
import type { AnimationFrame } from './animation.ts'
import { readSpans, type Span } from './svg.ts'

const minFrameMs = 125

/** Records scenes of fixed length, so that the result doesn't depend on the machine's speed. */
export function createRecorder(terminal: Terminal) {
  const frames: AnimationFrame[] = []
  let caption: Span[] = []
  const capture = () => [...readSpans(terminal.emulator), ...caption]
  return {
    frames,
    /** Sets the text in the row below the terminal. */
    setCaption(text: string): void {
      const { rows, cols } = terminal.emulator
      const centered = text.padStart((cols + text.length) / 2).padEnd(cols)
      caption = [
        {
          row: rows,
          column: 0,
          text: centered,
          foreground: 'fill="#fff" font-weight="bold"',
          background: 'fill="#2d3a52"',
        },
      ]
    },
    /** Waits for the text, then holds the screen. */
    async hold(durationMs: number, text: string | RegExp): Promise<void> {
      await waitForStill(terminal, text)
      frames.push({ spans: capture(), durationMs })
    },
    /** Records until the text appears, and fits an even sample of the frames into the duration. */
    async play(durationMs: number, until: string | RegExp): Promise<void> {
      const captured: Span[][] = []
      const stop = terminal.onFrame(({ lines }) => {
        // Panes can be empty until they're measured.
        const paneLines = lines.filter((line) => line.startsWith('│'))
        if (paneLines.length === 0 || paneLines.some((line) => /\w/.test(line))) captured.push(capture())
      })
      await terminal.waitForText(until)
      stop()
      const count = Math.min(captured.length, Math.floor(durationMs / minFrameMs))
      for (let index = 0; index < count; index++) {
        const spans = captured[Math.floor((index * captured.length) / count)] ?? []
        frames.push({ spans, durationMs: durationMs / count })
      }
    },
  }
}

/** Waits until the text is on screen and the UI has stopped drawing. */
export async function waitForStill(terminal: Terminal, text: string | RegExp): Promise<void> {
  await terminal.waitForText(text)
  await terminal.waitForFrame(({ lines }) => !lines.join().includes('Loading'))
  let length: number
  do {
    length = terminal.output().length
    await sleep(1000)
  } while (terminal.output().length > length)
}
