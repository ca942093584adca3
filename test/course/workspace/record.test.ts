import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { GradingAttempt } from '../../../lib/course/workspace/journal-entry.ts'
import { getTaskProgress } from '../../../lib/course/workspace/progress.ts'
import { readProgress } from '../../../lib/course/workspace/read-progress.ts'
import {
  readAttempts,
  recordAttempt,
  recordHint,
  recordSolution,
} from '../../../lib/course/workspace/record.ts'
import { statePath, type Workspace } from '../../../lib/course/workspace/workspace.ts'
import { setUpWorkspace } from './fixture.ts'

const failed: GradingAttempt = {
  task: '1.1',
  at: '2026-01-01T10:00:00Z',
  verdict: 'violated',
  stars: 0,
  seed: 7,
}
const passed: GradingAttempt = {
  task: '1.1',
  at: '2026-01-01T11:00:00Z',
  verdict: 'passed',
  stars: 1,
  seed: 7,
}

describe('recording progress', () => {
  it('persists attempts, hints and solution views', () => {
    const { workspace, task } = setUpWorkspace()
    recordAttempt(workspace, failed)
    recordHint(workspace, { task: '1.1', at: '2026-01-01T10:30:00Z', level: 1 })
    recordSolution(workspace, { task: '1.1', at: '2026-01-01T10:45:00Z' })
    const result = recordAttempt(workspace, passed)
    expect(readProgress(workspace)).toEqual(result)
    expect(getTaskProgress(result.progress, task)).toEqual({
      status: 'passed',
      stars: 1,
      attempts: 2,
      bestAt: passed.at,
      hintsSeen: [1],
      solutionSeen: true,
    })
  })

  it('lists a task’s attempts, oldest first', () => {
    const { workspace } = setUpWorkspace()
    recordAttempt(workspace, failed)
    recordAttempt(workspace, { ...passed, task: '2.1' })
    recordAttempt(workspace, passed)
    expect(readAttempts(workspace, '1.1')).toMatchObject([failed, passed])
  })

  it('starts empty in a new workspace', () => {
    const { workspace } = setUpWorkspace()
    expect(readProgress(workspace)).toEqual({ progress: { version: 1, counted: 0, tasks: {} } })
    expect(readAttempts(workspace, '1.1')).toEqual([])
  })
})

describe('the journal', () => {
  it('rebuilds a missing progress.json', () => {
    const { workspace } = setUpWorkspace()
    const { progress } = recordAttempt(workspace, passed)
    rmSync(progressFile(workspace))
    expect(readProgress(workspace)).toEqual({ progress })
  })

  it('supplies the entries missing from a stale progress.json', () => {
    const { workspace } = setUpWorkspace()
    recordAttempt(workspace, failed)
    const before = readFileSync(progressFile(workspace))
    recordAttempt(workspace, passed)
    writeFileSync(progressFile(workspace), before)
    expect(readProgress(workspace).progress.tasks['1.1']).toMatchObject({ status: 'passed', attempts: 2 })
  })

  it('skips a torn line and appends on a new line', () => {
    const { workspace } = setUpWorkspace()
    recordAttempt(workspace, failed)
    appendFileSync(journalFile(workspace), '{"kind":"attempt","task":"1.1","at":"2026')
    recordAttempt(workspace, passed)
    expect(readAttempts(workspace, '1.1')).toMatchObject([failed, passed])
    expect(readProgress(workspace).progress.tasks['1.1']?.attempts).toBe(2)
  })

  it.each([
    'null',
    '7',
    '{"kind":"attempt","task":"__proto__","at":"x","verdict":"passed","stars":1,"seed":1}',
    '{"kind":"attempt","task":"1.1","at":"x","verdict":"passed","stars":-1,"seed":1}',
    '{"kind":"hint","task":"1.1","at":"x"}',
    '{"kind":"future-kind","task":"1.1","at":"x"}',
  ])('skips an unrecognized line: %s', (line) => {
    const { workspace } = setUpWorkspace()
    appendFileSync(journalFile(workspace), `${line}\n`)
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

  it('can be deleted without losing progress', () => {
    const { workspace } = setUpWorkspace()
    recordAttempt(workspace, passed)
    rmSync(journalFile(workspace))
    recordAttempt(workspace, failed)
    expect(readProgress(workspace).progress.tasks['1.1']).toMatchObject({ status: 'passed', attempts: 2 })
  })
})

describe('an unusable progress.json', () => {
  it.each([
    ['corrupt', '{"version": 1, "co'],
    ['from a newer version', '{"version": 9}'],
  ])('is backed up and rebuilt if it is %s', (_, text) => {
    const { workspace } = setUpWorkspace()
    recordAttempt(workspace, passed)
    writeFileSync(progressFile(workspace), text)
    const { progress, notice } = readProgress(workspace)
    expect(notice).toContain(`${progressFile(workspace)}.corrupt-1`)
    expect(progress.tasks['1.1']?.status).toBe('passed')
    expect(readFileSync(`${progressFile(workspace)}.corrupt-1`, 'utf8')).toBe(text)
    expect(existsSync(progressFile(workspace))).toBe(false)
  })

  it('is reported only once', () => {
    const { workspace } = setUpWorkspace()
    writeFileSync(progressFile(workspace), 'broken')
    readProgress(workspace)
    expect(readProgress(workspace)).not.toHaveProperty('notice')
  })

  it('never overwrites an earlier backup', () => {
    const { workspace } = setUpWorkspace()
    for (const text of ['first', 'second']) {
      writeFileSync(progressFile(workspace), text)
      readProgress(workspace)
    }
    expect(readFileSync(`${progressFile(workspace)}.corrupt-1`, 'utf8')).toBe('first')
    expect(readFileSync(`${progressFile(workspace)}.corrupt-2`, 'utf8')).toBe('second')
  })

  it('is backed up before a new one is written', () => {
    const { workspace } = setUpWorkspace()
    writeFileSync(progressFile(workspace), 'broken')
    expect(recordAttempt(workspace, passed).notice).toContain('progress.json.corrupt-1')
    expect(readFileSync(`${progressFile(workspace)}.corrupt-1`, 'utf8')).toBe('broken')
    expect(readProgress(workspace).progress.tasks['1.1']?.attempts).toBe(1)
  })
})

describe('temporary files', () => {
  it('are removed by the next write unless their process is still running', () => {
    const { workspace } = setUpWorkspace()
    // This PID is too large to belong to a real process.
    writeFileSync(statePath(workspace, 'tmp', '2147483646-progress.json'), '{"vers')
    writeFileSync(statePath(workspace, 'tmp', `${process.ppid}-progress.json`), '{"vers')
    recordAttempt(workspace, passed)
    expect(readdirSync(statePath(workspace, 'tmp'))).toEqual([`${process.ppid}-progress.json`])
  })
})

function progressFile(workspace: Workspace): string {
  return statePath(workspace, 'progress.json')
}

function journalFile(workspace: Workspace): string {
  return statePath(workspace, 'attempts.jsonl')
}
