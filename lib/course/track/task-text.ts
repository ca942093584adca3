import { join } from 'node:path'
import type { Language } from '../../common/language.ts'
import { readCourseFile } from '../installation/build-guard.ts'
import { ContentError } from './content-error.ts'
import { unusualDataTag, unusualDataTopic, writeDataHint } from './data-hint.ts'
import { selectLanguage } from './language-blocks.ts'
import { limitsTag, writeLimitHint } from './limit-hint.ts'
import { lockHints } from './lock-hints.ts'
import { readReadme } from './readme.ts'
import type { Task } from './task.ts'

/** A topic's hints, from the one that gives away least. */
const hintSteps = ['nudge', 'approach', 'code'] as const

export type Hint = {
  /** Identifies the hint in a learner's journal. Unlike `level`, it stays the same when a release adds other hints. */
  id: string
  /** The position among the task's hints, from 1. */
  level: number
  topic: string
  step: (typeof hintSteps)[number]
  /** The IDs of the checks and the slugs of the mistakes that it helps with, or a generated hint's tag. A hint on how to begin has none. */
  checks: string[]
  /** Markdown. */
  text: string
}

type HintContent = Omit<Hint, 'id' | 'level'>

export function formatHintTitle({ topic, step }: Hint): string {
  return `${topic} (${step})`
}

export function readTaskText(task: Task, language: Language = 'ts'): string {
  return readReadme(task.folder, task.number, language).body
}

/** The hints in hints.md, then the generated ones about limits and unusual data, and in Go those about locks. */
export function readTaskHints(task: Task, language: Language = 'ts'): Hint[] {
  const file = join(task.folder, 'hints.md')
  const markdown = selectLanguage(readCourseFile(file), language, file)
  const hints = splitSections(markdown, '##').flatMap((section) => parseTopic(section, file))
  const generated = [
    { topic: "The task's limits", checks: [limitsTag], text: writeLimitHint(task.limits) },
    { topic: unusualDataTopic, checks: [unusualDataTag], text: writeDataHint(task.limits, language) },
  ]
  for (const { topic, checks, text } of generated)
    if (text !== undefined) hints.push({ topic, step: 'nudge', checks, text })
  if (language === 'go') hints.push(...lockHints)
  return hints.map((hint, index) => ({
    id: `${hint.topic}/${hint.step}`,
    level: index + 1,
    ...hint,
  }))
}

type Section = { heading: string; body: string }

function splitSections(markdown: string, marker: string): Section[] {
  const parts = markdown.trim().split(new RegExp(`^(?=${marker} )`, 'm'))
  return parts.map((part) => {
    const [heading = '', ...lines] = part.split('\n')
    return { heading, body: lines.join('\n').trim() }
  })
}

/** Parses a section such as `## Going quiet: quiescence, forwards`. `file` is only used in errors. */
function parseTopic(section: Section, file: string): HintContent[] {
  const [, topic, checkIds] = /^## ([^:]+)(?:: ([\w-]+(?:, [\w-]+)*))?$/.exec(section.heading) ?? []
  if (topic === undefined) {
    const message = `expected "## <topic>" or "## <topic>: <check IDs>", got "${section.heading}".`
    throw new ContentError(file, message)
  }
  let stepsLeft = [...hintSteps]
  return splitSections(section.body, '###').map(({ heading, body }) => {
    const step = stepsLeft.find((name) => heading.toLowerCase() === `### ${name}`)
    if (step === undefined) {
      const message = `expected "### Nudge", "### Approach" or "### Code" under "${topic}", in that order, got "${heading}".`
      throw new ContentError(file, message)
    }
    if (body === '') throw new ContentError(file, `the ${step} of "${topic}" is empty.`)
    stepsLeft = hintSteps.slice(hintSteps.indexOf(step) + 1)
    return { topic, step, checks: checkIds?.split(', ') ?? [], text: body }
  })
}
