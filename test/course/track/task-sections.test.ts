import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { findHeadingMismatches, readTaskSections } from '../../../lib/course/track/task-sections.ts'
import { createTempFolder, exercises } from './exercises.ts'

const text = `Overview.

## Details

Introduction.

### Delivers
### Replies

Shared
rule. Two sentences.

Extra paragraph.

### ★ Batches

Gold rule.

## Why it matters

### Not a check

The end.
`

function createTask(body: string): Task {
  const file = 'exercises/1-rumors/1-first-word/task.md'
  const frontMatter = '---\ntitle: Say the First Word\nlevel: beginner\n---\n\n'
  const [task] = loadTrack(createTempFolder({ ...exercises, [file]: frontMatter + body })).tasks
  if (task === undefined) throw new Error('no task')
  return task
}

const delivers = { name: 'Delivers', gold: false, rule: 'Shared rule. Two sentences.' }
const replies = { ...delivers, name: 'Replies' }
const batches = { name: 'Batches', gold: true, rule: 'Gold rule.' }

describe('readTaskSections', () => {
  it('extracts the overview, check rules and details', () => {
    const { overview, checks, details } = readTaskSections(createTask(text))
    expect(overview.trim()).toBe('Overview.')
    expect(checks).toEqual([delivers, replies, batches])
    expect(details).toMatch(/^## Details\n[\s\S]*The end\.$/)
  })
})

describe('findHeadingMismatches', () => {
  it('reports missing and unknown headings, ignoring order', () => {
    const checks = [delivers, replies, batches]
    expect(findHeadingMismatches({ checks }, [{ name: 'Replies' }, delivers, batches])).toEqual([])
    expect(findHeadingMismatches({ checks }, [delivers, replies, { name: 'Batches' }])).toEqual([
      expect.stringContaining('### Batches'),
      expect.stringContaining('### ★ Batches'),
    ])
  })
})
