import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { renderTrackProgress } from '../../../lib/render/print/ending-text.ts'
import { plainStyle } from '../style.ts'

const tasks = allTasks(loadTrack()).filter(({ number }) => ['0.1', '1.1', '2.1', '5.1'].includes(number))

/** Each task has two stars and two challenges. A passed task has one of each. */
function render(passed: string[]): string {
  const entries = tasks.map((task) => ({
    task,
    maxStars: 2,
    allChallenges: ['first', 'second'],
    ...(passed.includes(task.number)
      ? { status: 'passed' as const, stars: 1, challenges: ['first'] }
      : { status: 'new' as const, stars: 0 }),
  }))
  return renderTrackProgress(entries, plainStyle(200)).join(' ').replace(/\s+/g, ' ')
}

it('counts the progress so far, and leads to the first open challenge, star and task', () => {
  const text = render(['0.1', '1.1'])
  expect(text).toMatch(/1 of 2 tasks.*1 of 4 stars.*2 of 8 challenges.*flooding/)
  expect(text).toMatch(/play 0\.1 --challenge second.*hint 1\.1.*show 2\.1/)
  expect(text).not.toContain('peer sampling')
})

it('leads beyond a finished track, and not back to the warm-up', () => {
  expect(render(['1.1', '2.1'])).toMatch(/all 2 tasks.*show 5\.1/)
})
