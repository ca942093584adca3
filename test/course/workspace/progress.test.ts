import { describe, expect, it } from 'vitest'
import type { JournalEntry } from '../../../lib/course/workspace/journal.ts'
import { computeProgress, countEarnedStars, getTaskProgress } from '../../../lib/course/workspace/progress.ts'
import { task as firstTask } from '../../support/first-task.ts'

const task = { number: '1.1' }
const hint = (level: number): JournalEntry => ({
  kind: 'hint',
  task: '1.1',
  at: '1',
  level,
  id: `hint ${level}`,
})

describe('task progress', () => {
  it('starts as new', () => {
    expect(progressAfter()).toEqual({
      status: 'new',
      programs: new Map(),
      stars: 0,
      attempts: 0,
      hintsSeen: [],
    })
  })

  it.each<[string, string, JournalEntry]>([
    ['started', 'a failed attempt', attempt('1', 'violated')],
    ['new', 'a hint', hint(1)],
    ['new', 'viewing the solution', { kind: 'solution', task: '1.1', at: '1' }],
  ])('is %s after %s', (status, _, entry) => {
    expect(progressAfter(entry).status).toBe(status)
  })

  it.each([
    [['violated'], 'started', 'failed'],
    [['passed', 'build-error'], 'passed', 'failed'],
    [['passed', 'inconclusive'], 'passed', 'inconclusive'],
    [['violated', 'passed'], 'passed', undefined],
  ])('remembers how the last of %j ended', (verdicts, status, setback) => {
    const progress = progressAfter(...verdicts.map((verdict) => attempt('1', verdict)), hint(1))
    expect([progress.status, progress.programs.get(undefined)?.setback]).toEqual([status, setback])
  })

  it('is partly checked only without a full pass, in either order', () => {
    const full = attempt('1', 'passed')
    const partial = { ...full, program: 'main.go', isPartial: true }
    expect(progressAfter(partial, attempt('2', 'violated')).isPartial).toBe(true)
    expect(progressAfter(full, partial)).toMatchObject({ isPartial: false })
    expect(progressAfter(partial, full)).toMatchObject({ isPartial: false })
  })

  it('keeps the label of a star that only a partly checked pass earned, in either order', () => {
    const full = attempt('1', 'passed')
    const partial = { ...attempt('2', 'passed', 1), program: 'main.go', isPartial: true }
    expect(progressAfter(full, partial)).toMatchObject({ stars: 1, isPartial: true })
    expect(progressAfter(partial, full)).toMatchObject({ stars: 1, isPartial: true })
    expect(progressAfter(partial, attempt('3', 'passed', 1))).toMatchObject({ stars: 1, isPartial: false })
  })

  it('counts no more stars than the task has now', () => {
    expect(countEarnedStars(computeProgress([attempt('1', 'passed', 2)]), firstTask)).toBe(1)
  })

  it('records the stars of a passing attempt', () => {
    expect(progressAfter(attempt('1', 'stuck'), attempt('2', 'passed', 1))).toMatchObject({
      status: 'passed',
      attempts: 2,
      stars: 1,
    })
  })

  it('keeps the best result after worse attempts', () => {
    const progress = progressAfter(
      attempt('1', 'passed', 2),
      attempt('2', 'passed', 1),
      attempt('3', 'threw'),
    )
    expect(progress).toMatchObject({ status: 'passed', attempts: 3, stars: 2 })
  })

  it('stays passed when a hint is read later', () => {
    expect(progressAfter(attempt('1', 'passed'), hint(1)).status).toBe('passed')
  })

  it('lists each hint once, in viewing order', () => {
    expect(progressAfter(hint(2), hint(1), hint(2)).hintsSeen).toEqual(['hint 2', 'hint 1'])
  })

  it('ignores entries for other tasks', () => {
    expect(progressAfter({ ...attempt('1', 'passed'), task: '1.2' } as JournalEntry).status).toBe('new')
  })
})

function attempt(at: string, verdict: string, stars = 0): JournalEntry {
  return { kind: 'attempt', task: '1.1', at, verdict, stars, seed: 1 }
}

function progressAfter(...entries: JournalEntry[]): ReturnType<typeof getTaskProgress> {
  return getTaskProgress(computeProgress(entries), task)
}
