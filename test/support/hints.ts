import type { Hint } from '../../lib/course/track/task-text.ts'

/** Numbers the hints in order. By default, the second is a nudge with the ID "2" and the topic "Topic 2". */
export function createHints(...hints: Partial<Hint>[]): Hint[] {
  return hints.map((hint, index) => {
    const level = index + 1
    return { id: String(level), level, topic: `Topic ${level}`, step: 'nudge', checks: [], text: '', ...hint }
  })
}
