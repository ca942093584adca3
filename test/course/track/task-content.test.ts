import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { lintHints } from '../../../lib/authoring/audit/lint-hints.ts'
import { unusualDataTag } from '../../../lib/course/track/data-hint.ts'
import { limitsTag } from '../../../lib/course/track/limit-hint.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { pickNextHint } from '../../../lib/course/track/next-hint.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { readTaskSections } from '../../../lib/course/track/task-sections.ts'
import { type Hint, readTaskHints } from '../../../lib/course/track/task-text.ts'
import type { Grader } from '../../../lib/rules/grader/grader.ts'

const tasks = allTasks(loadTrack())

async function loadGrader({ folder }: Task): Promise<Grader> {
  const { default: grader } = await import(pathToFileURL(join(folder, 'grader', 'grader.ts')).href)
  return grader
}

describe.each(tasks)('task $number', (task) => {
  const sections = readTaskSections(task)

  // Reports quote the rule verbatim.
  it.each(sections.checks)('describes "$name" with no Markdown other than code', ({ rule }) => {
    expect(rule.replace(/`[^`]*`/g, 'code')).toMatch(/^[^*_|#]+$/)
  })

  // Diagrams hide requests outside the contract, along with their error replies.
  it('handles topology in its stub if and only if the contract includes it', async () => {
    const stub = readFileSync(join(task.folder, 'stub.ts'), 'utf8')
    expect(stub.includes("on('topology'")).toBe('topology' in (await loadGrader(task)).contract)
  })

  it('has hints for every check and no unknown checks', async () => {
    const grader = await loadGrader(task)
    const checkIds = grader.checks.map(({ id }) => id)
    const hintedIds = new Set(readTaskHints(task).flatMap(({ checks }) => checks))
    for (const { slug } of grader.mistakes) hintedIds.delete(slug)
    hintedIds.delete(limitsTag)
    hintedIds.delete(unusualDataTag)
    expect(hintedIds).toEqual(new Set(checkIds))
  })

  it('answers each failed check with a nudge, then the approach, and code last', async () => {
    const hints = readTaskHints(task)
    const { checks } = await loadGrader(task)
    expect(lintHints(hints, checks)).toEqual([])
    for (const { id } of checks) {
      const seen: string[] = []
      const relevant = hints.filter((hint) => hint.checks.includes(id))
      const shown = relevant.map(() => {
        const hint = pickNextHint(hints, seen, [{ id }]) as Hint
        seen.push(hint.id)
        return hint
      })
      expect(new Set(shown), id).toEqual(new Set(relevant))
      expect(shown.map(({ step }) => step).join(' '), id).toMatch(/^(nudge approach ?)+(code ?)*$/)
    }
  })

  it.runIf(task.limits.some(({ quantity }) => quantity !== 'nodes'))(
    'opens the hint about limits if a limit run failed',
    async () => {
      const failed = (await loadGrader(task)).checks.map(({ id }) => ({ id, threshold: {} }))
      expect(pickNextHint(readTaskHints(task), [], failed)?.checks).toEqual([limitsTag])
    },
  )
})
