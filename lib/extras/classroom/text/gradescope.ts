import { sum } from '../../../common/collections.ts'
import type { TaskScore } from '../gradebook/task-scores.ts'
import { copyDetectionNote, describeMatch, matchesNote, matchesTitle } from './class-wording.ts'
import { renderTaskFeedback } from './task-feedback.ts'

/** Gradescope's `results.json`: https://gradescope-autograders.readthedocs.io/en/latest/specs/ */
export function renderGradescopeResults(scores: TaskScore[]): string {
  const tests = scores.map((score) => ({
    number: score.record.task,
    name: score.record.title,
    score: score.category === 'ungraded' ? undefined : score.points,
    max_score: score.maxPoints,
    status: score.category === 'passed' ? 'passed' : 'failed',
    output: renderTaskFeedback(score),
  }))
  const results = {
    score: Number(sum(scores.map(({ points }) => points)).toFixed(2)),
    // The output quotes the learner's text, which must not become HTML.
    test_output_format: 'text',
    // Matches go to stdout, which only instructors see. A hidden test would hide the total from the learner.
    stdout_visibility: 'hidden',
    tests,
  }
  return `${JSON.stringify(results, undefined, 2)}\n`
}

/** The lines for the instructor about matches with our programs. */
export function renderMatches(scores: TaskScore[]): string[] {
  const lines = scores.flatMap(({ record: { task, outcome } }) =>
    outcome.kind === 'graded' && outcome.match
      ? [`${task}: ${outcome.match.percent}% of ${describeMatch(outcome.match)}`]
      : [],
  )
  return lines.length === 0 ? [] : [matchesTitle, ...lines, matchesNote, copyDetectionNote]
}
