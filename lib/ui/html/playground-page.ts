import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { createViewer } from '../viewer/state.ts'
import { renderPage } from './page.ts'
import { playerScript } from './player.ts'
import { renderPlayer } from './report-section.ts'
import { reportStyles } from './report-styles.ts'

export type PlaygroundPageInput = {
  /** For example, "1.5 Partition Healing". */
  title: string
  trace: Trace
  /** The program that ran, whose source the page shows. Omit it for the reference solution. */
  bundle?: Bundle | undefined
}

/** Write the result with `writeGeneratedFile` and `pageMarker`. */
export function renderPlaygroundPage({ title, trace }: PlaygroundPageInput): string {
  const player = renderPlayer(createViewer(trace, undefined), '')
  return renderPage(title, [player], { styles: reportStyles, script: playerScript })
}
