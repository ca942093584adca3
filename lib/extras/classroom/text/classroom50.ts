import { sum } from '../../../common/collections.ts'
import type { TaskScore } from '../gradebook/task-scores.ts'
import { renderTaskFeedback } from './task-feedback.ts'

/** The fields of `result.json` that identify the submission. */
export type Classroom50Identity = Record<
  'classroom' | 'assignment' | 'assignment_type' | 'owner' | 'submission' | 'commit' | 'release' | 'review',
  string
>

/** GitHub rejects a release whose text exceeds 125,000 characters. */
const maxFeedbackLength = 100_000

/** Classroom 50's `result.json`: https://github.com/foundation50/classroom50/wiki/Advanced-Autograding */
export function renderClassroom50Result(
  scores: TaskScore[],
  identity: Classroom50Identity,
  now: Date,
): string {
  const result = {
    schema: 'classroom50/result/v1',
    ...identity,
    // The schema forbids milliseconds. The runner replaces this with the commit's time.
    datetime: now.toISOString().replace(/\.\d+Z$/, 'Z'),
    score: sum(scores.map(({ points }) => points)),
    'max-score': sum(scores.map(({ maxPoints }) => maxPoints)),
    tests: scores.map(({ record, category, points, maxPoints }) => ({
      'test-name': `${record.task} ${record.title}`,
      passed: category === 'passed',
      score: points,
      'max-score': maxPoints,
    })),
  }
  return `${JSON.stringify(result, undefined, 2)}\n`
}

/** The Markdown that the learner reads on the submission's release. */
export function renderReleaseBody(scores: TaskScore[]): string {
  const maxLength = Math.floor(maxFeedbackLength / scores.length)
  const sections = scores.map((score) => {
    // The learner's text could close a fenced code block, but not an indented one.
    const block = renderTaskFeedback(score).replace(/^/gm, '    ')
    const text = block.length > maxLength ? `${block.slice(0, maxLength)}\n\nThe rest is omitted.` : block
    return `## ${score.record.task} ${score.record.title}: ${score.points}/${score.maxPoints}\n\n${text}\n`
  })
  return sections.join('\n')
}
