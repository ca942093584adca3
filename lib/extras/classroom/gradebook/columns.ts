// The columns of gradebook.csv, where a teacher reads and types grades. The files for Canvas share the first three.
import { hash } from 'node:crypto'
import type { ClassTask } from '../records/records.ts'

export const gradebookFile = 'gradebook.csv'

export const headings = {
  name: 'Student',
  id: 'ID',
  section: 'Section',
  total: 'Final Points',
  late: 'Late Work in Final Points',
  stamp: 'Workbench Record of Final Points',
}

export const getTaskHeading = ({ task, title }: ClassTask): string => `${task} ${title}`

/** Our columns in their usual order, followed by the teacher's `own`. The stamp always comes after these. */
export function listColumns(tasks: ClassTask[], own: string[] = []): string[] {
  const { name, id, section, total, late } = headings
  return [...new Set([name, id, section, ...tasks.map(getTaskHeading), total, late, ...own])]
}

/** Keeps the teacher's `order`. A column that it lacks goes after the one that it follows in `columns`. */
export function arrangeColumns(columns: string[], order: string[]): string[] {
  const arranged = [...order]
  for (const [index, column] of columns.entries())
    if (!arranged.includes(column)) arranged.splice(arranged.indexOf(columns[index - 1] ?? '') + 1, 0, column)
  return arranged
}

/** A spreadsheet would turn a bare "1.1" into a date. */
export const formatLateTasks = (tasks: string[]): string => tasks.map((task) => `task ${task}`).join(', ')

/** `outOf` is the task's points for a pass. */
export type StampedGrade = { value: string; outOf: number; isTyped: boolean; isLate: boolean }

/**
 * Says whose row this is, and what we wrote in it. So the teacher's edits can be told from our own earlier grades, even if
 * a spreadsheet that was open during a run saves the file afterward.
 */
export type RowStamp = {
  key: string
  /** How many learners the file had. */
  rowCount: number
  grades: Map<string, StampedGrade>
  /** A key for each of the teacher's texts that the row had. */
  textKeys: string[]
}

export const getRowKey = (id: string): string => `r${hash('sha256', id).slice(0, 12)}`

/** Without `text`, this is the start of every key in that column. */
export const getTextKey = (heading: string, text?: string): string =>
  [heading, ...(text === undefined ? [] : [text])].map((part) => hash('sha256', part).slice(0, 6)).join('')

/** Such as "r0a1b2c3d4e5f #30 1.1=10/10L 1.2=2/5* +3fa1c2907b1e". L marks late work, and the star a typed grade. */
export function formatStamp({ key, rowCount, grades, textKeys }: RowStamp): string {
  const parts = [...grades].map(
    ([task, { value, outOf, isLate, isTyped }]) =>
      `${task}=${value}/${outOf}${isLate ? 'L' : ''}${isTyped ? '*' : ''}`,
  )
  return [key, `#${rowCount}`, ...parts, ...textKeys.map((textKey) => `+${textKey}`)].join(' ')
}

/** Returns undefined unless `formatStamp` could have written the text. */
export function parseStamp(text: string): RowStamp | undefined {
  const [, key = '', rowCount] = /^(r\w+) #(\d+)/.exec(text) ?? []
  const grades: RowStamp['grades'] = new Map()
  for (const [, task = '', value = '', outOf, late, star] of text.matchAll(
    / ([\d.]+)=([\w.]*)\/([\d.]+)(L)?(\*)?/g,
  ))
    grades.set(task, { value, outOf: Number(outOf), isLate: late !== undefined, isTyped: star !== undefined })
  const stamp = { key, rowCount: Number(rowCount), grades, textKeys: text.split(' +').slice(1) }
  return formatStamp(stamp) === text ? stamp : undefined
}
