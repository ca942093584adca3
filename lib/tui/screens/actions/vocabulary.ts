// Matches the words that people type to the names of the UI's actions.

import { editDistance } from '../../../course/track/closest-matches.ts'

const lostWrite = 'lww last writer wins lastwriterwins lose lost loss data dataloss conflict overwrite demo'

/** Other words for a word in one of our names. */
const synonyms = new Map(
  Object.entries({
    start: 'begin init new setup launch open run go learn course tutorial ui tui menu continue resume',
    show: 'view open start describe instructions task exercise lesson next',
    list: 'exercises lessons syllabus challenges',
    grade: 'test check run verify validate submit evaluate score mark judge assess grading',
    hint: 'help tip clue stuck advice',
    table: 'propagation propagate spread watch live visualize viz monitor dashboard animate simulate',
    solution: 'answer solve reveal',
    reset: 'restore revert',
    fanout: 'fan calculate calculator compute minimum',
    lww: lostWrite,
    lost: lostWrite,
    compare: 'comparison benchmark versus',
    concepts: 'define definition explain term study',
    interview: 'question quiz practice prep qa ask flashcards',
    mistakes: 'common pitfall bug',
    reading: 'paper book',
    end: 'present',
    quit: 'exit',
  }).map(([name, words]) => [name, words.split(' ')]),
)

const fillers = splitWords('a an the my me i to of for on in with and is what how')
/** These go with almost any subject, as in "show hints", so another word decides if it can. */
const vagueWords = splitWords('show view see list open start run play go new next help task exercise')
/** These suggest a subject, but yield to a word that names one, as in "watch lww". */
const broadWords = splitWords(
  'watch live simulate visualize animate test tests check demo data loss compute explain explore replay answer nodes tasks exercises',
)

function splitWords(text: string): string[] {
  return text.toLowerCase().match(/[a-z]+/g) ?? []
}

/** Whether the word names nothing by itself. */
const isVague = (word: string) => fillers.includes(word) || vagueWords.includes(word)

/** How strongly a typed word points to the thing that `name` names or describes. 0 means that it doesn't. */
function scoreWord(word: string, name: string): number {
  if (fillers.includes(word)) return 0
  const terms = splitWords(name).flatMap((term) => [term, ...(synonyms.get(term) ?? [])])
  return Math.max(0, ...terms.map((term) => scoreTerm(word, term)))
}

/** Like `scoreWord`, for all the words of a phrase together. */
export function scoreText(text: string, name: string): number {
  return splitWords(text).reduce((total, word) => total + scoreWord(word, name), 0)
}

function scoreTerm(word: string, term: string): number {
  if (word === term || word === `${term}s` || `${word}s` === term) return getWeight(word)
  if (word.length < 3 || getWeight(word) < fullWeight) return 0
  const isPart = term.startsWith(word) || (term.length > 4 && word.includes(term))
  const allowedTypos = Math.floor(Math.min(term.length, word.length + 1) / 4)
  const typos = isPart ? 1 : editDistance(word, term)
  return typos <= allowedTypos ? getWeight(term) - 0.25 * typos : 0
}

const fullWeight = 3

function getWeight(word: string): number {
  if (isVague(word)) return 1
  return broadWords.includes(word) ? 2 : fullWeight
}
