import { existsSync } from 'node:fs'
import path from 'node:path'
import { ContentError } from '../track/content-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import { solutionsFolder } from '../track/solutions.ts'
import type { Task } from '../track/task.ts'
import { requireFragment } from './entries.ts'
import { parseTaskNumbers } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** One of the track's most important mistakes. `whyItMatters` describes its impact in production, in Markdown. */
export type KeyMistake = { slug: string; tasks: string[]; whyItMatters: string }

export function loadKeyMistakes(root: string, track: Track): KeyMistake[] {
  const entries = readStudyFile(root, 'mistakes.md', { fields: ['tasks'], sections: [] })
  return entries.map(({ title, location, fields, text }) => {
    const numbers = parseTaskNumbers(requireFragment(fields, 'tasks'), track)
    for (const task of allTasks(track).filter(({ number }) => numbers.includes(number))) {
      if (!existsSync(mistakeFile(task, title)))
        throw new ContentError('no-program', location, `task ${task.number} has no mistakes/${title}.ts.`)
    }
    if (text.text === '') throw new ContentError('empty', location, `explain why "${title}" matters.`)
    return { slug: title, tasks: numbers, whyItMatters: text.text }
  })
}

/** The path of the example program that demonstrates a mistake. */
export function mistakeFile(task: Task, slug: string): string {
  return path.join(solutionsFolder(task), 'mistakes', `${slug}.ts`)
}
