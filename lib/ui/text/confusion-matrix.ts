import type { ConfusionMatrix, ConfusionRow } from '../../grading/audit/confusion-matrix.ts'

/** One row per program and one column per mistake. A cell is the rank of that diagnosis, starting at 1. */
export function renderConfusionMatrix({ task, slugs, rows }: ConfusionMatrix): string[] {
  const mistakeNumber = (slug: string) => `${slugs.indexOf(slug) + 1}`
  const label = ({ program, expected }: ConfusionRow) =>
    `${(expected === null ? '' : mistakeNumber(expected)).padStart(2)} ${program}`
  const title = `${task} diagnosis`
  const labelWidth = Math.max(title.length, ...rows.map((row) => label(row).length))
  const cells = (texts: string[]) => texts.map((text) => text.padStart(3)).join('')
  return [
    title.padEnd(labelWidth) + cells(slugs.map(mistakeNumber)),
    ...rows.map((row) => {
      const ranks = slugs.map((slug) => row.diagnoses.indexOf(slug) + 1)
      const line = label(row).padEnd(labelWidth) + cells(ranks.map((rank) => (rank === 0 ? '.' : `${rank}`)))
      return row.isCorrect ? line : `${line}  wrong`
    }),
  ]
}
