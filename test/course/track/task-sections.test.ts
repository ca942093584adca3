import { describe, expect, it } from 'vitest'
import { findHeadingMismatches, readTaskSections } from '../../../lib/course/track/task-sections.ts'
import { loadFixtureTask } from './exercises.ts'

const text = `---
title: Say the First Word
level: beginner
---
Overview.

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

const delivers = { name: 'Delivers', gold: false, rule: 'Shared rule. Two sentences.' }
const replies = { ...delivers, name: 'Replies' }
const batches = { name: 'Batches', gold: true, rule: 'Gold rule.' }

describe('readTaskSections', () => {
  it('extracts the overview, check rules and details', () => {
    const task = loadFixtureTask('1.1', { 'exercises/1-rumors/1-first-word/task.md': text })
    const { overview, checks, details } = readTaskSections(task)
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
