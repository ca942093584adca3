import type { InterviewQuestion } from '../../../course/study/interview.ts'
import type { Comparison } from '../../../demos/compare/comparison.ts'
import type { StudyTexts } from '../../kit/store/services.ts'

export type StudyTab = keyof StudyTexts
export type StudyItem = StudyTexts[StudyTab][number] | typeof ownComparison

/** It's listed with our comparisons, but opens a screen of its own. */
export const ownComparison = {
  title: 'Your own programs: which design should I use?',
  introduction:
    "Runs the broadcasts and CRDTs that you've passed on the same workloads, and compares their costs and how they handle faults.",
}

export function isComparison(item: StudyItem): item is Comparison {
  return 'contenders' in item
}

export function isQuestion(item: StudyItem): item is InterviewQuestion {
  return 'keyPoints' in item
}

export function isTopMistake(item: StudyItem): boolean {
  return 'whyItMatters' in item
}

/** A mistake may belong to several tasks. It's labeled with `task` if the list is limited to that one. */
export function getTitle(item: StudyItem, task?: string): string {
  if (isComparison(item)) return item.title
  if ('question' in item) return `${String(item.number).padStart(2)}. ${item.question}`
  if ('slug' in item) return `${task ?? item.task.number} ${item.title}`
  if ('term' in item) return item.term
  return 'order' in item ? 'How the tasks build on each other' : item.title
}

export function isAboutTask(item: StudyItem, task: string): boolean {
  return !('tasks' in item) || item.tasks.includes(task)
}

export function matchesQuery(item: StudyItem, query: string): boolean {
  const tasks = 'tasks' in item ? item.tasks : []
  const text = [getTitle(item), ...tasks, ...listKeywords(item)].join(' ').toLowerCase()
  const words = query.toLowerCase().split(/\s+/)
  return words.every((word) => text.includes(word))
}

function listKeywords(item: StudyItem): string[] {
  if ('slug' in item) return [item.slug]
  if ('question' in item) return item.concepts
  if ('also' in item) return item.also
  return 'by' in item ? [item.by, String(item.year)] : []
}
