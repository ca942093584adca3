import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findTask, suggestTasks } from '../../../lib/course/track/find.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'

const track = loadTrack()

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
    expect(find(name)).toMatchObject({ number: '1.1' })
  })

  it.each([
    ['1-basic-broadcast.ts', '/ws/1-naive-broadcast'],
    ['.', '/repo/solutions/1-naive-broadcast/1-basic-broadcast'],
  ])('by the path %s, relative to %s', (name, cwd) => {
    expect(findTask(track, name, cwd)).toMatchObject({ number: '1.1' })
  })
})

it.each(['0.1', 'echo', '1-echo', '0-warm-up/1-echo.ts'])('findTask finds the warm-up as %s', (name) => {
  expect(find(name)).toMatchObject({ number: '0.1' })
})

describe('findTask with an unknown name', () => {
  it.each([
    ['basic-brodcast', ['basic-broadcast']],
    ['gset-', ['gset']],
    ['twopest', ['twopset']],
    ['ecoh', ['echo']],
    ['2-basic-broadcast', ['basic-broadcast']],
    ['11', ['basic-broadcast']],
    ['1-naive-broadcast/1-basic-broadcats.ts', ['basic-broadcast']],
    ['hybrid', ['hybrid-gossip']],
    ['tree', ['tree-topology', 'tree-broadcast', 'tree-failure']],
  ])('suggests close matches for %s', (name, expected) => {
    expect(find(name)).toBeUndefined()
    const suggested = suggestTasks(track, name).map(({ slug }) => slug)
    expect(suggested.slice(0, expected.length)).toEqual(expected)
  })

  it.each(['quicksort', ''])('suggests nothing for %j', (name) => {
    expect(find(name)).toBeUndefined()
    expect(suggestTasks(track, name)).toEqual([])
  })

  it.each([
    ['a file in the wrong subtrack', '2-gossip-protocol/1-basic-broadcast.ts'],
    ['a subtrack folder', '1-naive-broadcast'],
    ['an Object.prototype property', 'constructor'],
  ])('rejects %s', (_, name) => {
    expect(find(name)).toBeUndefined()
  })
})

function find(name: string) {
  return findTask(track, name, '/ws')
}
