import type { SolutionDesign } from '../../course/track/solutions.ts'
import { padEnd } from '../format/text.ts'

/** One row for each design: its name, then its summary. */
export function formatDesignRows(designs: SolutionDesign[]): string[] {
  const width = Math.max(...designs.map(({ name }) => name.length))
  return designs.map(({ name, summary }) => `${padEnd(name, width)}  ${summary}`)
}
