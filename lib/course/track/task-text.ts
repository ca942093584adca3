import { join } from 'node:path'
import { readCourseFile } from '../installation/build-guard.ts'
import { ContentError } from './content-error.ts'
import { unusualDataTag, writeDataHint } from './data-hint.ts'
import { parseFrontMatter } from './front-matter.ts'
import { limitsTag, writeLimitHint } from './limit-hint.ts'
import { taskFields } from './load.ts'
import type { Task } from './task.ts'

/** `level` starts at 1, `checks` are the IDs of the checks the hint helps with (or a generated hint's tag), and `text` is Markdown. */
export type Hint = { level: number; checks: string[]; text: string }

export function readTaskText(task: Task): string {
  const file = join(task.folder, 'task.md')
  return parseFrontMatter(readCourseFile(file), file, taskFields).body
}

/** The hints in hints.md, then the generated ones about limits and unusual data. */
export function readTaskHints(task: Task): Hint[] {
  const file = join(task.folder, 'hints.md')
  const hints = parseHints(readCourseFile(file), file)
  const generated = { [limitsTag]: writeLimitHint(task.limits), [unusualDataTag]: writeDataHint(task.limits) }
  for (const [tag, text] of Object.entries(generated))
    if (text !== undefined) hints.push({ level: hints.length + 1, checks: [tag], text })
  return hints
}

/** Splits at headings such as `## Hint 1` and `## Hint 2: silence, forwards`. `file` is only used in errors. */
function parseHints(text: string, file: string): Hint[] {
  const parts = text
    .replaceAll('\r\n', '\n')
    .trim()
    .split(/^(?=## Hint\b)/m)
  return parts.map((part, index) => {
    const [heading = '', ...lines] = part.split('\n')
    const match = /^## Hint (\d+)(?:: ([\w-]+(?:, [\w-]+)*))?$/.exec(heading)
    if (Number(match?.[1]) !== index + 1) {
      const message = `expected "## Hint ${index + 1}" or "## Hint ${index + 1}: <check IDs>", got "${heading}".`
      throw new ContentError('invalid-heading', file, message)
    }
    const body = lines.join('\n').trim()
    if (body === '') throw new ContentError('empty', file, `hint ${index + 1} is empty.`)
    return { level: index + 1, checks: match?.[2]?.split(', ') ?? [], text: body }
  })
}
