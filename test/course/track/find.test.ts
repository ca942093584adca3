import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findTask, type TaskLookup } from '../../../lib/course/track/find.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'

const track = loadTrack(findPackageRoot())

describe('findTask finds a task', () => {
  it.each([
    ['by number', '1.1'],
    ['by slug', 'basic-broadcast'],
    ['by folder name', '1-basic-broadcast'],
    ['case-insensitively', 'Basic-Broadcast'],
    ['by the path of its file', '1-naive-broadcast/1-basic-broadcast.ts'],
    ['by a path starting with ./', './1-naive-broadcast/1-basic-broadcast.ts'],
    ['by a path without an extension', '1-naive-broadcast/1-basic-broadcast'],
    ['by the path of a JavaScript file', '1-naive-broadcast/1-basic-broadcast.js'],
    ['by an absolute path', '/else/where/1-naive-broadcast/1-basic-broadcast.ts'],
    ['by its exercise folder', join('exercises', '1-naive-broadcast', '1-basic-broadcast/')],
  ])('%s', (_, name) => {
    expect(find(name)).toMatchObject({ kind: 'found', task: { number: '1.1' } })
  })

  it('by file name, relative to cwd', () => {
    const lookup = findTask(track, '1-basic-broadcast.ts', { cwd: '/ws/1-naive-broadcast' })
    expect(lookup).toMatchObject({ kind: 'found', task: { number: '1.1' } })
  })

  it('by "." inside its folder', () => {
    const lookup = findTask(track, '.', { cwd: '/repo/solutions/1-naive-broadcast/1-basic-broadcast' })
    expect(lookup).toMatchObject({ kind: 'found', task: { number: '1.1' } })
  })
})

describe('findTask finds the warm-up', () => {
  it.each([
    ['by number', '0.1'],
    ['by slug', 'echo'],
    ['by folder name', '1-echo'],
    ['by the path of its file', '0-warm-up/1-echo.ts'],
  ])('%s', (_, name) => {
    expect(find(name)).toMatchObject({ kind: 'found', task: { number: '0.1' } })
  })

  it('as a suggestion for a typo', () => {
    expect(find('ecoh')).toMatchObject({ kind: 'unknown', suggestions: [{ number: '0.1' }] })
  })
})

describe('findTask with an unknown name', () => {
  it.each([
    ['basic-brodcast', ['basic-broadcast']],
    ['gset-', ['gset']],
    ['twopest', ['twopset']],
    ['11', ['basic-broadcast']],
    ['1-naive-broadcast/1-basic-broadcats.ts', ['basic-broadcast']],
    ['hybrid', ['hybrid-gossip']],
    ['tree', ['tree-topology', 'tree-broadcast', 'tree-failure']],
  ])('suggests close matches for %s', (name, expected) => {
    const lookup = find(name)
    if (lookup.kind === 'found') throw new Error('Expected no match')
    expect(lookup.name).toBe(name)
    const suggested = lookup.suggestions.map(({ slug }) => slug)
    expect(suggested.slice(0, expected.length)).toEqual(expected)
  })

  it('suggests nothing if no task is similar', () => {
    expect(find('quicksort')).toEqual({ kind: 'unknown', name: 'quicksort', suggestions: [] })
  })

  it('rejects a file in the wrong subtrack', () => {
    expect(find('2-gossip-protocol/1-basic-broadcast.ts').kind).toBe('unknown')
  })

  it('rejects a valid slug with the wrong number', () => {
    expect(find('2-basic-broadcast')).toMatchObject({ kind: 'unknown', suggestions: [{ number: '1.1' }] })
  })

  it('rejects a subtrack folder', () => {
    expect(find('1-naive-broadcast').kind).toBe('unknown')
  })

  it('rejects an Object.prototype property', () => {
    expect(find('constructor').kind).toBe('unknown')
  })

  it('rejects an empty string', () => {
    expect(find('')).toEqual({ kind: 'unknown', name: '', suggestions: [] })
  })
})

function find(name: string): TaskLookup {
  return findTask(track, name, { cwd: '/ws' })
}
