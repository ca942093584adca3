/*
 * The columns of gradebook.csv, which is both an export and the place where a teacher types grades. Canvas requires the
 * first three. It offers every other column as a new assignment, unless the heading contains "Final Points".
 */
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

/** A spreadsheet would turn a bare "1.1" into a date. */
export const formatLateTasks = (tasks: string[]): string => tasks.map((task) => `task ${task}`).join(', ')
export const lateTasksPattern = /^(task \d+\.\d+(, )?)*$/

/**
 * Says whose row this is, and what we wrote in it. So the teacher's edits can be told from our own earlier grades, even if
 * a spreadsheet that was open during a run saves the file afterward, or changes how a name is spelled.
 */
export type RowStamp = {
  key: string
  hasTexts: boolean
  grades: Map<string, { value: string; isTyped: boolean }>
}

export const getRowKey = (id: string): string => `r${hash('sha256', id).slice(0, 12)}`

/** Such as "r0a1b2c3d4e5f 1.1=10 1.2=5* +". The star marks a typed grade, and the plus a row with typed text. */
export function formatStamp({ key, grades, hasTexts }: RowStamp): string {
  const parts = [...grades].map(([task, { value, isTyped }]) => `${task}=${value}${isTyped ? '*' : ''}`)
  return [key, ...parts, ...(hasTexts ? ['+'] : [])].join(' ')
}

export function parseStamp(text: string): RowStamp {
  const [key = ''] = text.split(' ')
  const grades: RowStamp['grades'] = new Map()
  for (const [, task = '', value = '', star] of text.matchAll(/ ([\d.]+)=([\w.]*)(\*)?/g))
    grades.set(task, { value, isTyped: star !== undefined })
  return { key, grades, hasTexts: text.endsWith('+') }
}
