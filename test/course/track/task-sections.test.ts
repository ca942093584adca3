import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { findHeadingMismatches, readTaskSections } from '../../../lib/course/track/task-sections.ts'
import { exercises, temporaryFolder } from './exercises.ts'

const text = `Say it.

## Details

No word is lost.

### It is heard
### It is answered

Everybody hears
it. And nods.

Some twice.

### ★ It is sung

In tune.

## Why it matters

### Choirs

They do.
`

function taskOf(body: string): Task {
  const file = 'exercises/1-rumours/1-first-word/task.md'
  const head = '---\ntitle: Say the First Word\nlevel: beginner\n---\n\n'
  const [task] = loadTrack(temporaryFolder({ ...exercises, [file]: head + body })).tasks
  if (task === undefined) throw new Error('no task')
  return task
}

const heard = { name: 'It is heard', gold: false, rule: 'Everybody hears it. And nods.' }
const answered = { ...heard, name: 'It is answered' }
const sung = { name: 'It is sung', gold: true, rule: 'In tune.' }

describe('the parts of a task’s text', () => {
  it('are what one needs to begin, the rule of each check, and the details whole', () => {
    const { overview, checks, details } = readTaskSections(taskOf(text))
    expect(overview.trim()).toBe('Say it.')
    expect(checks).toEqual([heard, answered, sung])
    expect(details).toMatch(/^## Details\n[\s\S]*They do\.$/)
  })
})

describe('the headings of the details', () => {
  it('are the names of the checks, and it is said where they are not', () => {
    const checks = [heard, answered, sung]
    expect(
      findHeadingMismatches({ checks }, [{ name: 'It is answered' }, { name: 'It is heard' }, sung]),
    ).toEqual([])
    expect(findHeadingMismatches({ checks }, [heard, answered, { name: 'It is sung' }])).toEqual([
      expect.stringContaining('add "### It is sung"'),
      expect.stringMatching(/^"### ★ It is sung" .* is the name of no check/),
    ])
  })
})
