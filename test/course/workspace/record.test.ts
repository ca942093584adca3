import { appendFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import { appendEntry, journalPath, readAttempts } from '../../../lib/course/workspace/journal.ts'
import { getTaskProgress, readProgress } from '../../../lib/course/workspace/progress.ts'
import { it } from './fixture.ts'

const failed = { task: '1.1', at: '2026-01-01T10:00:00Z', verdict: 'violated', stars: 0, seed: 7 }
const passed = { task: '1.1', at: '2026-01-01T11:00:00Z', verdict: 'passed', stars: 1, seed: 7 }

describe('recording progress', () => {
  it('persists attempts, hints and solution views', ({ workspace, firstTask }) => {
    appendEntry(workspace, { kind: 'attempt', ...failed })
    appendEntry(workspace, {
      kind: 'hint',
      task: '1.1',
      at: '2026-01-01T10:30:00Z',
      level: 1,
      id: 'Reads/nudge',
    })
    appendEntry(workspace, { kind: 'solution', task: '1.1', at: '2026-01-01T10:45:00Z' })
    appendEntry(workspace, { kind: 'attempt', ...passed })
    expect(getTaskProgress(readProgress(workspace), firstTask)).toEqual({
      status: 'passed',
      programs: new Map([[undefined, { hasPassed: true }]]),
      isPartial: false,
      stars: 1,
      attempts: 2,
      hintsSeen: ['Reads/nudge'],
    })
  })

  it('lists a task’s attempts, oldest first', ({ workspace }) => {
    appendEntry(workspace, { kind: 'attempt', ...failed })
    appendEntry(workspace, { kind: 'attempt', ...passed, task: '2.1' })
    appendEntry(workspace, { kind: 'attempt', ...passed })
    expect(readAttempts(workspace, '1.1')).toMatchObject([failed, passed])
  })

  it('starts empty in a new workspace', ({ workspace }) => {
    expect(readProgress(workspace)).toEqual(new Map())
    expect(readAttempts(workspace, '1.1')).toEqual([])
  })
})

describe('the journal', () => {
  it('skips a torn line and appends on a new line', ({ workspace }) => {
    appendEntry(workspace, { kind: 'attempt', ...failed })
    appendFileSync(journalPath(workspace), '{"kind":"attempt","task":"1.1","at":"2026')
    appendEntry(workspace, { kind: 'attempt', ...passed })
    expect(readAttempts(workspace, '1.1')).toMatchObject([failed, passed])
    expect(readProgress(workspace).get('1.1')?.attempts).toBe(2)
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
    appendEntry(workspace, { kind: 'attempt', ...passed })
    expect([...readProgress(workspace)]).toEqual([
      [
        '1.1',
        {
          status: 'passed',
          programs: new Map([[undefined, { hasPassed: true }]]),
          isPartial: false,
          stars: 1,
          attempts: 1,
          hintsSeen: [],
        },
      ],
    ])
  })
})
