import { existsSync } from 'node:fs'
import path from 'node:path'
import { type Language, languages } from '../../common/language.ts'
import { ContentError } from '../track/content-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import { solutionsFolder } from '../track/solutions.ts'
import type { Task } from '../track/task.ts'
import { requireFragment } from './entries.ts'
import { parseTaskNumbers } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** One of the track's most important mistakes. */
export type KeyMistake = {
  slug: string
  tasks: string[]
  /** Its impact in production, in Markdown. */
  whyItMatters: string
  /** The name of the program in `repairs/` that fixes the example. Defaults to the slug. */
  repair: string
}

export function loadKeyMistakes(root: string, track: Track): KeyMistake[] {
  const entries = readStudyFile(root, 'mistakes.md', {
    fields: ['tasks'],
    optional: ['repair'],
    sections: [],
  })
  return entries.map(({ title, location, fields, text }) => {
    const numbers = parseTaskNumbers(requireFragment(fields, 'tasks'), track)
    const repair = fields.get('repair')?.text ?? title
    for (const task of allTasks(track).filter(({ number }) => numbers.includes(number))) {
      for (const language of languages) {
        if (!existsSync(mistakeFile(task, title, language)))
          throw new ContentError(location, `task ${task.number} has no mistakes/${title}.${language}.`)
        if (!existsSync(repairedFile(task, repair, language)))
          throw new ContentError(location, `task ${task.number} has no repairs/${repair}.${language}.`)
      }
    }
    if (text.text === '') throw new ContentError(location, `explain why "${title}" matters.`)
    return {
      slug: title,
      tasks: numbers,
      whyItMatters: text.text,
      repair,
    }
  })
}

/** The path of one of our repairs of an example program. */
export function repairedFile(task: Task, name: string, language: Language = 'ts'): string {
  return path.join(solutionsFolder(task), 'repairs', `${name}.${language}`)
}

/** The path of the example program that demonstrates a mistake. Only a key mistake has one in Go. */
export function mistakeFile(task: Task, slug: string, language: Language = 'ts'): string {
  return path.join(solutionsFolder(task), 'mistakes', `${slug}.${language}`)
}
