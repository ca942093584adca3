import { describe, expect, it } from 'vitest'
import type { JournalEntry } from '../../../lib/course/workspace/journal-entry.ts'
import {
  applyEntries,
  emptyProgress,
  getTaskProgress,
  parseProgress,
} from '../../../lib/course/workspace/progress.ts'

const task = { number: '1.1' }
const hint = (level: number): JournalEntry => ({ kind: 'hint', task: '1.1', at: '1', level })

describe('task progress', () => {
  it('starts as new', () => {
    expect(getTaskProgress(emptyProgress, task)).toEqual({
      status: 'new',
      stars: 0,
      attempts: 0,
      hintsSeen: [],
      solutionSeen: false,
    })
  })

  it.each<[string, JournalEntry]>([
    ['a failed attempt', attempt('1', 'violated')],
    ['a hint', hint(1)],
    ['viewing the solution', { kind: 'solution', task: '1.1', at: '1' }],
  ])('is started after %s', (_, entry) => {
    expect(progressAfter(entry).status).toBe('started')
  })

  it('records the stars and time of a passing attempt', () => {
    expect(progressAfter(attempt('1', 'stuck'), attempt('2', 'passed', 1))).toMatchObject({
      status: 'passed',
      attempts: 2,
      stars: 1,
      bestAt: '2',
    })
  })

  it('keeps the best result after worse attempts', () => {
    const progress = progressAfter(
      attempt('1', 'passed', 2),
      attempt('2', 'passed', 1),
      attempt('3', 'threw'),
    )
    expect(progress).toMatchObject({ status: 'passed', attempts: 3, stars: 2, bestAt: '1' })
  })

  it('keeps the earliest time when results tie', () => {
    expect(progressAfter(attempt('1', 'passed'), attempt('2', 'passed')).bestAt).toBe('1')
  })

  it('stays passed when a hint is read later', () => {
    expect(progressAfter(attempt('1', 'passed'), hint(1)).status).toBe('passed')
  })

  it('lists each hint once, in viewing order', () => {
    expect(progressAfter(hint(2), hint(1), hint(2)).hintsSeen).toEqual([2, 1])
  })

  it('ignores entries for other tasks', () => {
    expect(progressAfter({ ...attempt('1', 'passed'), task: '1.2' } as JournalEntry).status).toBe('new')
  })
})

describe('parseProgress', () => {
  it('round-trips through JSON', () => {
    const progress = applyEntries(emptyProgress, [attempt('1', 'passed', 1)], 40)
    expect(parseProgress(JSON.stringify(progress))).toEqual({ kind: 'valid', progress })
  })

  const valid = { status: 'passed', stars: 1, attempts: 2, bestAt: '1', hintsSeen: [], solutionSeen: false }
  it.each([
    ['an empty file', ''],
    ['truncated JSON', '{"version": 1, "coun'],
    ['null bytes', '\0\0\0\0'],
    ['a top-level array', '[]'],
    ['a missing version', '{"counted": 0, "tasks": {}}'],
    ['an array of tasks', '{"version": 1, "counted": 0, "tasks": []}'],
    ['a negative offset', '{"version": 1, "counted": -1, "tasks": {}}'],
    ['a null task', serialize(null)],
    ['an unknown status', serialize({ ...valid, status: 'done' })],
    ['a status that is an object', serialize({ ...valid, status: { toString: 1 } })],
    ['too many stars', serialize({ ...valid, stars: 1e12 })],
    ['fractional stars', serialize({ ...valid, stars: 0.5 })],
    ['a string attempt count', serialize({ ...valid, attempts: '2' })],
    ['a numeric timestamp', serialize({ ...valid, bestAt: 1 })],
    ['missing hintsSeen', serialize({ ...valid, hintsSeen: undefined })],
    ['a non-boolean solutionSeen', serialize({ ...valid, solutionSeen: 'half' })],
  ])('reports %s as corrupt', (_, text) => {
    expect(parseProgress(text)).toEqual({ kind: 'corrupt' })
  })

  it('accepts a valid file', () => {
    expect(parseProgress(serialize(valid)).kind).toBe('valid')
  })

  function serialize(task: unknown): string {
    return JSON.stringify({ version: 1, counted: 0, tasks: { '1.1': task } })
  }
})

function attempt(at: string, verdict: string, stars = 0): JournalEntry {
  return { kind: 'attempt', task: '1.1', at, verdict, stars, seed: 1 }
}

function progressAfter(...entries: JournalEntry[]): ReturnType<typeof getTaskProgress> {
  return getTaskProgress(applyEntries(emptyProgress, entries, 0), task)
}
