import { getLanguage, type Language, languageNames } from '../../common/language.ts'
import type { SolutionDesign } from '../../course/track/solutions.ts'
import { padEnd } from '../format/text.ts'

/** Names a design's language, as in "a.ts (in TypeScript)", if it isn't the learner's. */
export function labelDesign(label: string, { file }: SolutionDesign, learnerLanguage: Language): string {
  const language = getLanguage(file)
  if (language === learnerLanguage) return label
  return `${label} (in ${file.endsWith('.js') ? 'JavaScript' : languageNames[language]})`
}

/** One row for each design: its name, then its summary. */
export function formatDesignRows(designs: SolutionDesign[]): string[] {
  const width = Math.max(...designs.map(({ name }) => name.length))
  return designs.map(({ name, summary }) => `${padEnd(name, width)}  ${summary}`)
}
