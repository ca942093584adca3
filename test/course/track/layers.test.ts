import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { findHeadingMismatches, readTaskSections } from '../../../lib/course/track/task-sections.ts'
import { readTaskHints } from '../../../lib/course/track/task-text.ts'
import type { Grader } from '../../../lib/grading/grade/grader.ts'
import { layoutOf } from '../../../lib/ui/terminal/layout.ts'
import { loadMarkdownRenderer } from '../../../lib/ui/text/markdown.ts'
import { renderTaskOverview } from '../../../lib/ui/text/task-overview.ts'
import { plainStyle } from '../../ui/text/style.ts'

const all = allTasks(loadTrack(findPackageRoot()))
const render = await loadMarkdownRenderer()

async function graderOf({ folder }: Task): Promise<Grader> {
  const { default: grader } = await import(pathToFileURL(join(folder, 'grader.ts')).href)
  return grader
}

describe.each(all)('the text of $number', (task) => {
  const text = readTaskSections(task)

  it('begins with what fits a terminal of 80 columns and 24 lines, whole', () => {
    const lines = renderTaskOverview(text, render, plainStyle(78))
    const { body } = layoutOf({ columns: 80, rows: 24 })
    expect(lines.slice(body), `it has ${lines.length} lines, and there is room for ${body}`).toEqual([])
  })

  it('has a section for each check, and no other among them', async () => {
    expect(findHeadingMismatches(text, (await graderOf(task)).checks)).toEqual([])
  })

  it.each(text.checks)('says in one or two plain sentences what is enforced: $name', ({ rule }) => {
    const prose = rule.replace(/`[^`]*`/g, 'code')
    expect(prose.match(/[.!?](?=\s|$)/g)?.length ?? 0, rule).toBeGreaterThanOrEqual(1)
    expect(prose.match(/[.!?](?=\s|$)/g)?.length ?? 0, rule).toBeLessThanOrEqual(2)
    // A report quotes it as it stands, and nothing around it.
    expect(prose).toMatch(/^[^*_|#]+[.)]$/)
    expect(prose).not.toMatch(/\b(above|below)\b/)
  })

  // A request that no program need know is left out of drawn runs, and so is the error that answers it.
  it('has a stub that handles the topology if the contract has one, and else has none', async () => {
    const stub = readFileSync(join(task.folder, 'stub.ts'), 'utf8')
    expect(stub.includes("on('topology'")).toBe('topology' in (await graderOf(task)).contract)
  })

  it('has a hint for each check, and each hint names checks that there are', async () => {
    const graded = (await graderOf(task)).checks.map(({ id }) => id)
    const hinted = new Set(readTaskHints(task).flatMap(({ checks }) => checks))
    expect([...hinted].sort()).toEqual(graded.sort())
  })
})
