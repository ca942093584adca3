import { existsSync, mkdirSync, readdirSync, utimesSync, writeFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import { readRun, saveRun } from '../../../lib/course/workspace/runs.ts'
import { statePath, type Workspace } from '../../../lib/course/workspace/workspace.ts'
import { it } from './fixture.ts'

describe('a saved run', () => {
  it('can be read back, and is overwritten by a run with the same ID', ({ workspace }) => {
    saveRun(workspace, '1.1-ring-of-6-7', { events: [] })
    saveRun(workspace, '1.1-ring-of-6-7', { events: [1, 'two'] })
    expect(readRun(workspace, '1.1-ring-of-6-7')).toMatchObject({ events: [1, 'two'] })
  })

  it('is missing when nothing was saved', ({ workspace }) => {
    expect(readRun(workspace, 'a')).toBeUndefined()
  })

  it('is missing if it was truncated', ({ workspace }) => {
    saveRun(workspace, 'a', { events: [] })
    writeFileSync(statePath(workspace, 'runs/a.json'), '{"events": [')
    expect(readRun(workspace, 'a')).toBeUndefined()
  })

  it.for(['../progress', 'a/b', 'a\\b', '..', '.hidden', '', 'a:b', 'x'.repeat(5000)])(
    'is reported as missing for the invalid ID %#',
    (id, { workspace }) => {
      writeFileSync(statePath(workspace, 'progress.json'), '{}')
      expect(readRun(workspace, id)).toBeUndefined()
    },
  )

  it('is not saved outside its folder', ({ workspace }) => {
    expect(() => saveRun(workspace, '../progress', { events: [] })).toThrow('../progress')
    expect(existsSync(statePath(workspace, 'progress.json'))).toBe(false)
  })
})

describe('pruning', () => {
  function addRuns(workspace: Workspace, getModifiedTime: (number: number) => number): void {
    saveRun(workspace, 'first', { events: [] })
    for (let number = 1; number <= 203; number++) {
      const path = statePath(workspace, `runs/run-${number}.json`)
      writeFileSync(path, '0')
      utimesSync(path, getModifiedTime(number), getModifiedTime(number))
    }
  }

  it('keeps the newest 200 runs', ({ workspace }) => {
    addRuns(workspace, (number) => number)
    saveRun(workspace, 'last', { events: [] })
    const runs = readdirSync(statePath(workspace, 'runs'))
    expect(runs).toHaveLength(200)
    expect(runs).toContain('last.json')
    expect(runs).toContain('run-6.json')
    expect(runs).not.toContain('run-5.json')
  })

  it('keeps the newest runs that fit in 8 MB', ({ workspace }) => {
    mkdirSync(statePath(workspace, 'runs'))
    for (const [time, megabytes] of [3, 3, 3, 9].entries()) {
      const path = statePath(workspace, `runs/run-${time}.json`)
      writeFileSync(path, Buffer.alloc(megabytes * 1e6))
      utimesSync(path, time, time)
    }
    saveRun(workspace, 'last', { events: [] })
    expect(readdirSync(statePath(workspace, 'runs')).sort()).toEqual([
      'last.json',
      'run-1.json',
      'run-2.json',
    ])
  })

  it('keeps the run just saved, even if the clock moved backward', ({ workspace }) => {
    addRuns(workspace, () => 4_000_000_000)
    saveRun(workspace, 'last', { events: [] })
    expect(readRun(workspace, 'last')).toMatchObject({ events: [] })
  })
})

describe('temporary files', () => {
  it('are removed by the next write unless their process is still running', ({ workspace }) => {
    // This PID is too large to belong to a real process.
    writeFileSync(statePath(workspace, 'tmp', '2147483646-a.json'), '{"vers')
    writeFileSync(statePath(workspace, 'tmp', `${process.ppid}-a.json`), '{"vers')
    saveRun(workspace, 'a', { events: [] })
    expect(readdirSync(statePath(workspace, 'tmp'))).toEqual([`${process.ppid}-a.json`])
  })
})
