import { relative } from 'node:path'
import type { ConfusionMatrix, ConfusionRow } from '../../authoring/audit/confusion-matrix.ts'
import type { DevCheckReport } from '../../authoring/audit/dev-check.ts'
import type { TaskDefect } from '../../authoring/audit/task-defects.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { pluralize, wrapIndented } from '../format/text.ts'

/** `detail` is shown only on failure. */
type Assertion = { ok: boolean; title: string; detail?: string }

const legendText =
  'A 2 marks a second diagnosis, which the learner also sees. If the first mistake explains it, add it to that mistake’s `supersedes`.'

export function renderDevCheck(report: DevCheckReport, root: string, style: RenderOptions): string[] {
  const { symbols, paint, width } = style
  const assertions = listAssertions(report, root)
  const lines = assertions.flatMap(({ ok, title, detail }) => [
    ...wrapIndented(`${ok ? paint('good', symbols.passed) : paint('bad', symbols.failed)} `, title, width),
    ...(!ok && detail ? wrapIndented('    ', detail, width) : []),
  ])
  const passed = assertions.filter(({ ok }) => ok).length
  const matrices = report.confusion.flatMap((confusion) => ['', ...renderConfusionMatrix(confusion)])
  const hasSecondDiagnosis = report.confusion.some(({ rows }) =>
    rows.some(({ diagnoses }) => diagnoses.length > 1),
  )
  const legend = hasSecondDiagnosis ? ['', ...wrapIndented('', legendText, width)] : []
  const skipped = report.skipped.flatMap((file) =>
    wrapIndented('  ', `Skipped ${relative(root, file)}`, width),
  )
  const caveat = skipped.length > 0 ? ` --sample skipped ${pluralize(report.skipped.length, 'variant')}.` : ''
  return [
    ...lines,
    ...skipped,
    ...matrices,
    ...legend,
    '',
    `${passed} of ${assertions.length} verified.${caveat}`,
  ]
}

function listAssertions(report: DevCheckReport, root: string): Assertion[] {
  const { tasks, problems, stubs, solutions, variants, mistakes, confusion, defects } = report
  return [
    ...tasks.flatMap(({ task, complete, gaps }) =>
      (complete ? ['the task is complete'] : gaps).map((text) => ({
        ok: complete,
        title: `${task}: ${text}`,
      })),
    ),
    ...problems.map(({ task, isShown, message }) => ({
      ok: isShown,
      title: `${task}: the problem run fails as expected`,
      detail: message,
    })),
    ...stubs.map(({ task, failed, failedAsExpected, message }) => ({
      ok: failed && failedAsExpected,
      title: `${task}: the stub fails as expected`,
      detail: failed ? message : 'it passed',
    })),
    ...[...solutions, ...variants].map(({ task, file, passed, seeds, message }) => ({
      ok: passed,
      title: `${task}: ${relative(root, file)} passes with ${pluralize(seeds, 'seed')}`,
      detail: message,
    })),
    ...mistakes.map(({ task, slug, failed, isDiagnosed, stepsValid, diagnoses, message }) => ({
      ok: failed && isDiagnosed && stepsValid,
      title: `${task}: ${slug} fails and is diagnosed`,
      detail: failed ? `diagnosis: ${diagnoses.join(', ') || 'none'}. ${message}` : message || 'it passed',
    })),
    ...confusion.map(({ task, isAllCorrect }) => ({
      ok: isAllCorrect,
      title: `${task}: no program is misdiagnosed`,
      detail: 'see the table below',
    })),
    ...defects.map((defect) => ({
      ok: false,
      title: `${defect.task}: ${describeDefect(defect, root)}`,
      detail: defect.message,
    })),
  ]
}

function describeDefect(defect: TaskDefect, root: string): string {
  switch (defect.kind) {
    case 'check-threw':
      return (
        `The check "${defect.check}" threw in the scenario "${defect.scenario}", while grading ${relative(root, defect.file)}. ` +
        "Make its rule and its `judges` handle any program's run."
      )
    case 'star-not-earned':
      return (
        `${relative(root, defect.file)} doesn't earn the star "${defect.check}" with seed ${defect.seed}. ` +
        'Fix the star, or put a program that earns every star in variants/stars.ts.'
      )
    case 'debrief-failed':
      return "The debrief couldn't measure the solution. Fix the grader's `debrief`."
    case 'example-failed':
      return "The example's table couldn't be built. Fix the plan, table or metrics of the grader's `example`."
  }
}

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
