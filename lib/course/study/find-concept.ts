import { findClosestMatches } from '../track/closest-matches.ts'
import type { Concept } from './concepts.ts'
import { normalizeTerm, tokenizeTerm } from './normalize-term.ts'

export type ConceptLookup =
  | { kind: 'found'; concept: Concept }
  /** No exact match, but several terms contain every word of the query. */
  | { kind: 'ambiguous'; concepts: Concept[] }
  /** `suggestions` are similar terms. If there are none, `mentions` are terms whose definitions contain the query. */
  | { kind: 'unknown'; suggestions: string[]; mentions: string[] }

/** Ignores case, punctuation and plurals, so "G-Set", "gset" and "g sets" all match. */
export function findConcept(concepts: readonly Concept[], name: string): ConceptLookup {
  const query = normalizeTerm(name)
  const concept = concepts.find((concept) => getNames(concept).some((term) => normalizeTerm(term) === query))
  if (concept !== undefined) return { kind: 'found', concept }
  const words = tokenizeTerm(name)
  const partialMatches = concepts.filter((concept) =>
    getNames(concept).some((term) => hasAll(tokenizeTerm(term), words)),
  )
  if (words.length > 0 && partialMatches.length > 1) return { kind: 'ambiguous', concepts: partialMatches }
  const closest = findClosestMatches(name.trim().toLowerCase(), concepts, (concept) =>
    getNames(concept).flatMap((term) => [term.toLowerCase(), normalizeTerm(term)]),
  )
  const suggestions = closest.map(({ term }) => term)
  return { kind: 'unknown', suggestions, mentions: closest.length > 0 ? [] : findMentions(concepts, words) }
}

function getNames({ term, also }: Concept): string[] {
  return [term, ...also]
}

function hasAll(words: readonly string[], wanted: readonly string[]): boolean {
  return wanted.every((word) => words.includes(word))
}

function findMentions(concepts: readonly Concept[], words: readonly string[]): string[] {
  return concepts
    .map(({ term, text }) => ({ term, uses: countRarestWord(tokenizeTerm(text), words) }))
    .filter(({ uses }) => uses > 0)
    .sort((a, b) => b.uses - a.uses)
    .slice(0, 3)
    .map(({ term }) => term)
}

/** Counts the occurrences of whichever of `words` is rarest in `tokens`. */
function countRarestWord(tokens: readonly string[], words: readonly string[]): number {
  if (words.length === 0) return 0
  return Math.min(...words.map((word) => tokens.filter((token) => token === word).length))
}
