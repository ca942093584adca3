import { describe, expect, it } from 'vitest'
import type { JournalEntry } from '../../../lib/course/workspace/journal-entry.ts'
import {
  applyEntries,
  emptyProgress,
  getTaskProgress,
  parseProgress,
} from '../../../lib/course/workspace/progress.ts'

const task = { number: '1.1' }

describe('a task’s progress', () => {
  it('is new before anything happened', () => {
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
    ['a hint', { kind: 'hint', task: '1.1', at: '1', level: 1 }],
    ['a look at the solution', { kind: 'solution', task: '1.1', at: '1' }],
  ])('is started after %s', (_, entry) => {
    expect(progressAfter(entry).status).toBe('started')
  })

  it('is passed after one attempt that passed, with its stars and time', () => {
    expect(progressAfter(attempt('1', 'stuck'), attempt('2', 'passed', 1))).toMatchObject({
      status: 'passed',
      attempts: 2,
      stars: 1,
      bestAt: '2',
    })
  })

  it('stays passed, with the stars of the best attempt, after worse ones', () => {
    const worse = progressAfter(attempt('1', 'passed', 2), attempt('2', 'passed', 1), attempt('3', 'threw'))
    expect(worse).toMatchObject({ status: 'passed', attempts: 3, stars: 2, bestAt: '1' })
  })

  it('keeps the time at which its best result was first reached', () => {
    expect(progressAfter(attempt('1', 'passed'), attempt('2', 'passed')).bestAt).toBe('1')
  })

  it('stays passed when a hint is read later', () => {
    expect(
      progressAfter(attempt('1', 'passed'), { kind: 'hint', task: '1.1', at: '2', level: 1 }).status,
    ).toBe('passed')
  })

  it('remembers each hint once, in the order in which they were read', () => {
    const hint = (level: number): JournalEntry => ({ kind: 'hint', task: '1.1', at: '1', level })
    expect(progressAfter(hint(2), hint(1), hint(2)).hintsSeen).toEqual([2, 1])
  })

  it('is untouched by what happens to another task', () => {
    expect(progressAfter({ ...attempt('1', 'passed'), task: '1.2' } as JournalEntry).status).toBe('new')
  })
})

describe('a progress file', () => {
  it('reads back as it was written', () => {
    const progress = applyEntries(emptyProgress, [attempt('1', 'passed', 1)], 40)
    expect(parseProgress(JSON.stringify(progress))).toEqual({ kind: 'valid', progress })
  })

  it('of a later version is known as such, whatever is in it', () => {
    expect(parseProgress('{"version": 2, "everything": "different"}')).toEqual({ kind: 'newer' })
  })

  const whole = { status: 'passed', stars: 1, attempts: 2, bestAt: '1', hintsSeen: [], solutionSeen: false }
  it.each([
    ['empty', ''],
    ['cut short', '{"version": 1, "coun'],
    ['of zeroes', '\0\0\0\0'],
    ['not an object', '[]'],
    ['without a version', '{"counted": 0, "tasks": {}}'],
    ['with tasks that are a list', '{"version": 1, "counted": 0, "tasks": []}'],
    ['with a negative count', '{"version": 1, "counted": -1, "tasks": {}}'],
    ['with a task that is null', file(null)],
    ['with an unknown status', file({ ...whole, status: 'done' })],
    ['with half a star', file({ ...whole, stars: 0.5 })],
    ['with attempts as text', file({ ...whole, attempts: '2' })],
    ['with a time that is a number', file({ ...whole, bestAt: 1 })],
    ['without hints', file({ ...whole, hintsSeen: undefined })],
    ['with a solution half seen', file({ ...whole, solutionSeen: 'half' })],
  ])('%s is corrupt', (_, text) => {
    expect(parseProgress(text)).toEqual({ kind: 'corrupt' })
  })

  it('that is whole is not', () => {
    expect(parseProgress(file(whole)).kind).toBe('valid')
  })

  function file(task: unknown): string {
    return JSON.stringify({ version: 1, counted: 0, tasks: { '1.1': task } })
  }
})

function attempt(at: string, verdict: string, stars = 0): JournalEntry {
  return { kind: 'attempt', task: '1.1', at, verdict, stars, seed: 1 }
}

function progressAfter(...entries: JournalEntry[]): ReturnType<typeof getTaskProgress> {
  return getTaskProgress(applyEntries(emptyProgress, entries, 0), task)
}

it.each([
  [0, []],
  [2, [1, 2]],
])('migrates the old format, in which hintsSeen is the level %i', (level, levels) => {
  const old = { status: 'passed', stars: 2, attempts: 3, hintsSeen: level, solutionSeen: false }
  expect(parseProgress(JSON.stringify({ version: 1, counted: 9, tasks: { '1.1': old } }))).toEqual({
    kind: 'valid',
    progress: { version: 1, counted: 9, tasks: { '1.1': { ...old, hintsSeen: levels } } },
  })
})
