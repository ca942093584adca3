import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import { journalPath } from '../../../lib/course/workspace/journal.ts'
import { getTaskProgress } from '../../../lib/course/workspace/progress.ts'
import { progressFilePath, readProgress } from '../../../lib/course/workspace/read-progress.ts'
import {
  readAttempts,
  recordAttempt,
  recordHint,
  recordSolution,
} from '../../../lib/course/workspace/record.ts'
import { statePath } from '../../../lib/course/workspace/workspace.ts'
import { it } from './fixture.ts'

const failed = { task: '1.1', at: '2026-01-01T10:00:00Z', verdict: 'violated', stars: 0, seed: 7 }
const passed = { task: '1.1', at: '2026-01-01T11:00:00Z', verdict: 'passed', stars: 1, seed: 7 }

describe('recording progress', () => {
  it('persists attempts, hints and solution views', ({ workspace, firstTask }) => {
    recordAttempt(workspace, failed)
    recordHint(workspace, { task: '1.1', at: '2026-01-01T10:30:00Z', level: 1 })
    recordSolution(workspace, { task: '1.1', at: '2026-01-01T10:45:00Z' })
    const result = recordAttempt(workspace, passed)
    expect(readProgress(workspace)).toEqual(result)
    expect(getTaskProgress(result.progress, firstTask)).toEqual({
      status: 'passed',
      stars: 1,
      attempts: 2,
      bestAt: passed.at,
      hintsSeen: [1],
      solutionSeen: true,
    })
  })

  it('lists a task’s attempts, oldest first', ({ workspace }) => {
    recordAttempt(workspace, failed)
    recordAttempt(workspace, { ...passed, task: '2.1' })
    recordAttempt(workspace, passed)
    expect(readAttempts(workspace, '1.1')).toMatchObject([failed, passed])
  })

  it('starts empty in a new workspace', ({ workspace }) => {
    expect(readProgress(workspace)).toEqual({ progress: { version: 1, counted: 0, tasks: {} } })
    expect(readAttempts(workspace, '1.1')).toEqual([])
  })
})

describe('the journal', () => {
  it('rebuilds a missing progress.json', ({ workspace }) => {
    const { progress } = recordAttempt(workspace, passed)
    rmSync(progressFilePath(workspace))
    expect(readProgress(workspace)).toEqual({ progress })
  })

  it('supplies the entries missing from a stale progress.json', ({ workspace }) => {
    recordAttempt(workspace, failed)
    const before = readFileSync(progressFilePath(workspace))
    recordAttempt(workspace, passed)
    writeFileSync(progressFilePath(workspace), before)
    expect(readProgress(workspace).progress.tasks['1.1']).toMatchObject({ status: 'passed', attempts: 2 })
  })

  it('skips a torn line and appends on a new line', ({ workspace }) => {
    recordAttempt(workspace, failed)
    appendFileSync(journalPath(workspace), '{"kind":"attempt","task":"1.1","at":"2026')
    recordAttempt(workspace, passed)
    expect(readAttempts(workspace, '1.1')).toMatchObject([failed, passed])
    expect(readProgress(workspace).progress.tasks['1.1']?.attempts).toBe(2)
  })

  it.for([
    'null',
    '7',
    '{"kind":"attempt","task":"__proto__","at":"x","verdict":"passed","stars":1,"seed":1}',
    '{"kind":"attempt","task":"1.1","at":"x","verdict":"passed","stars":-1,"seed":1}',
    '{"kind":"hint","task":"1.1","at":"x"}',
    '{"kind":"future-kind","task":"1.1","at":"x"}',
  ])('skips an unrecognized line: %s', (line, { workspace }) => {
    appendFileSync(journalPath(workspace), `${line}\n`)
    recordAttempt(workspace, passed)
    expect(readProgress(workspace).progress.tasks).toEqual({
      '1.1': {
        status: 'passed',
        stars: 1,
        attempts: 1,
        bestAt: passed.at,
        hintsSeen: [],
        solutionSeen: false,
      },
    })
  })

  it('can be deleted without losing progress', ({ workspace }) => {
    recordAttempt(workspace, passed)
    rmSync(journalPath(workspace))
    recordAttempt(workspace, failed)
    expect(readProgress(workspace).progress.tasks['1.1']).toMatchObject({ status: 'passed', attempts: 2 })
  })
})

describe('an unusable progress.json', () => {
  it('is backed up, rebuilt and reported once', ({ workspace }) => {
    const text = '{"version": 1, "co'
    recordAttempt(workspace, passed)
    writeFileSync(progressFilePath(workspace), text)
    const { progress, notice } = readProgress(workspace)
    expect(notice).toContain(`${progressFilePath(workspace)}.corrupt-1`)
    expect(progress.tasks['1.1']?.status).toBe('passed')
    expect(readFileSync(`${progressFilePath(workspace)}.corrupt-1`, 'utf8')).toBe(text)
    expect(existsSync(progressFilePath(workspace))).toBe(false)
    expect(readProgress(workspace)).not.toHaveProperty('notice')
  })

  it('never overwrites an earlier backup', ({ workspace }) => {
    for (const text of ['first', 'second']) {
      writeFileSync(progressFilePath(workspace), text)
      readProgress(workspace)
    }
    expect(readFileSync(`${progressFilePath(workspace)}.corrupt-1`, 'utf8')).toBe('first')
    expect(readFileSync(`${progressFilePath(workspace)}.corrupt-2`, 'utf8')).toBe('second')
  })

  it('is backed up before a new one is written', ({ workspace }) => {
    writeFileSync(progressFilePath(workspace), 'broken')
    expect(recordAttempt(workspace, passed).notice).toContain('progress.json.corrupt-1')
    expect(readFileSync(`${progressFilePath(workspace)}.corrupt-1`, 'utf8')).toBe('broken')
    expect(readProgress(workspace).progress.tasks['1.1']?.attempts).toBe(1)
  })
})

describe('temporary files', () => {
  it('are removed by the next write unless their process is still running', ({ workspace }) => {
    // This PID is too large to belong to a real process.
    writeFileSync(statePath(workspace, 'tmp', '2147483646-progress.json'), '{"vers')
    writeFileSync(statePath(workspace, 'tmp', `${process.ppid}-progress.json`), '{"vers')
    recordAttempt(workspace, passed)
    expect(readdirSync(statePath(workspace, 'tmp'))).toEqual([`${process.ppid}-progress.json`])
  })
})
