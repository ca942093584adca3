import { describe, expect, it } from 'vitest'
import { loadConcepts } from '../../../lib/course/study/concepts.ts'
import { findConcept } from '../../../lib/course/study/find-concept.ts'
import { loadInterviewQuestions } from '../../../lib/course/study/interview.ts'
import { loadKeyMistakes } from '../../../lib/course/study/key-mistakes.ts'
import { loadPrerequisites } from '../../../lib/course/study/prerequisites.ts'
import { loadReadingList } from '../../../lib/course/study/reading.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { contentError, createTempFolder, exercises } from '../track/exercises.ts'

const link = '[Paper](https://example.org/a)'
const question = `## Why?
- Tasks: 1.1, 2.1
- Concepts: rumor, tree
- ID: why
- Challenges: zombie

### Key points
- One.
- Two.
### Model answer
So.
### What a weak answer misses
That.
### Follow-ups
Q: And?
A: This.

That too.

Q: Then?
A: Done.
### Sources
- ${link}`
const concept = `## G-Set\n- Tasks: 1.1\n\nA set that grows.\n\nSource: ${link}\n`
const paper =
  '## Paper\n- By: Ada\n- Year: 1987\n- URL: https://example.org\n- Tasks: 1.1\n\nOld.\n\n### What to look for\nX.\n'

function loadFixture<Result>(
  load: (root: string, track: ReturnType<typeof loadTrack>) => Result,
  name: string,
  text: string,
  extraFiles: { [path: string]: string } = {},
): Result {
  const root = createTempFolder({ ...exercises, [`exercises/study/${name}`]: text, ...extraFiles })
  return load(root, loadTrack(root))
}

describe('loadInterviewQuestions', () => {
  it('loads every field and section', () => {
    expect(loadFixture(loadInterviewQuestions, 'interview.md', question)).toEqual([
      {
        id: 'why',
        number: 1,
        challenges: ['zombie'],
        keyPoints: ['One.', 'Two.'],
        question: 'Why?',
        tasks: ['1.1', '2.1'],
        concepts: ['rumor', 'tree'],
        answer: 'So.',
        weakAnswerMisses: 'That.',
        followUps: [
          { question: 'And?', answer: 'This.\n\nThat too.' },
          { question: 'Then?', answer: 'Done.' },
        ],
        sources: [{ text: 'Paper', url: 'https://example.org/a' }],
      },
    ])
  })

  it.each([
    ['an unknown task', question.replace('2.1', '7.7'), 'unknown task', 2],
    ['a source without a link', question.replace(link, 'X'), 'got "- X"', 23],
    ['an invalid URL', question.replace('https:', 'htps:'), 'HTTP', 23],
    ['a key point outside the list', question.replace('- Two', 'Two'), 'a key point', 9],
    ['a follow-up without an answer', question.replace('A: Done', 'Done'), 'one "A: " line', 14],
    ['an answer without a follow-up', question.replace('Q: Then', 'Then'), 'one "A: " line', 14],
    ['a repeated ID', `${question}\n${question.replace('Why?', 'How?')}`, 'appears twice', 27],
  ])('rejects %s', (_, text, problem, line) => {
    expect(() => loadFixture(loadInterviewQuestions, 'interview.md', text)).toThrow(
      contentError(problem, `interview.md:${line}`),
    )
  })
})

describe('the glossary', () => {
  const concepts = `${concept}\n## Spanning tree\n- Tasks: 2.1\n\nAll nodes.\n\nSource: ${link}\n`

  it('separates sources from the definition', () => {
    const [first] = loadFixture(loadConcepts, 'concepts.md', concepts)
    expect(first).toMatchObject({ term: 'G-Set', tasks: ['1.1'], text: 'A set that grows.' })
    expect(first?.sources).toEqual([{ text: 'Paper', url: 'https://example.org/a' }])
  })

  it.each(['G-Set', 'gset', ' g set', 'g-sets', 'grow-only set'])('finds a term written as %s', (name) => {
    const withAliases = concepts.replace('- Tasks: 1.1', '- Tasks: 1.1\n- Also: grow-only set, GOS')
    const lookup = findConcept(loadFixture(loadConcepts, 'concepts.md', withAliases), name)
    expect(lookup).toMatchObject({
      kind: 'found',
      concept: { term: 'G-Set', also: ['grow-only set', 'GOS'] },
    })
  })

  it('lists every term that contains the query', () => {
    const trees = concepts.replace('## G-Set', '## Tree overlay')
    const lookup = findConcept(loadFixture(loadConcepts, 'concepts.md', trees), 'trees')
    expect(lookup).toMatchObject({
      kind: 'ambiguous',
      concepts: [{ term: 'Tree overlay' }, { term: 'Spanning tree' }],
    })
  })

  it.each([
    ['gste', ['G-Set'], []],
    ['tree', ['Spanning tree'], []],
    ['nodes', [], ['Spanning tree']],
    ['all nodes', [], ['Spanning tree']],
    ['quorum', [], []],
    ['-', [], []],
  ])('suggests similar terms or mentions for %s', (name, suggestions, mentions) => {
    const lookup = findConcept(loadFixture(loadConcepts, 'concepts.md', concepts), name)
    expect(lookup).toEqual({ kind: 'unknown', suggestions, mentions })
  })

  it.each([
    ['a missing source', concept.replace(/Source.*/, ''), 'Source:', 1],
    ['an empty definition', concept.replace('A set that grows.', ''), 'no definition', 1],
    ['a duplicate term', concepts.replace('Spanning tree', 'GSet'), 'duplicate term', 8],
    [
      'an alias that duplicates a term',
      concepts.replace('- Tasks: 2.1', '- Tasks: 2.1\n- Also: g sets'),
      'duplicate term',
      8,
    ],
  ])('rejects %s', (_, text, problem, line) => {
    expect(() => loadFixture(loadConcepts, 'concepts.md', text)).toThrow(
      contentError(problem, `concepts.md:${line}`),
    )
  })
})

describe('loadReadingList', () => {
  it('names the file if it is missing', () => {
    expect(() => loadFixture(loadReadingList, 'other.md', '')).toThrow(/study.reading\.md/)
  })

  it('loads every field and section', () => {
    expect(loadFixture(loadReadingList, 'reading.md', paper)).toEqual([
      {
        title: 'Paper',
        by: 'Ada',
        year: 1987,
        url: 'https://example.org',
        tasks: ['1.1'],
        about: 'Old.',
        lookFor: 'X.',
      },
    ])
  })

  it.each([
    ['an invalid year', paper.replace('1987', 'long ago'), 'invalid year', 3],
    ['an invalid URL', paper.replace('https://', ''), 'HTTP', 4],
  ])('rejects %s', (_, text, problem, line) => {
    expect(() => loadFixture(loadReadingList, 'reading.md', text)).toThrow(
      contentError(problem, `reading.md:${line}`),
    )
  })
})

describe('loadPrerequisites', () => {
  const text = `## Talking
- From: 1.2
- Practice: 1.1

Words.
### When to skip this
Talkers.
### What to read
- ${link}`

  it('applies a prerequisite to its "from" tasks and their dependents', () => {
    expect(loadFixture(loadPrerequisites, 'prerequisites.md', text)).toEqual([
      {
        title: 'Talking',
        from: ['1.2'],
        tasks: ['1.2', '2.1'],
        practice: ['1.1'],
        about: 'Words.',
        whoMaySkip: 'Talkers.',
        sources: [{ text: 'Paper', url: 'https://example.org/a' }],
      },
    ])
  })

  it('treats "practice" as optional', () => {
    const [first] = loadFixture(loadPrerequisites, 'prerequisites.md', text.replace('- Practice: 1.1\n', ''))
    expect(first?.practice).toEqual([])
  })

  it.each([
    ['an empty description', text.replace('Words.', ''), 'no description', 1],
    ['an unknown task', text.replace('1.2', '7.7'), 'unknown task', 2],
    ['a missing source', text.replace(`- ${link}`, ''), 'is empty', 8],
  ])('rejects %s', (_, invalid, problem, line) => {
    expect(() => loadFixture(loadPrerequisites, 'prerequisites.md', invalid)).toThrow(
      contentError(problem, `prerequisites.md:${line}`),
    )
  })
})

describe('loadKeyMistakes', () => {
  const text = '## gossips-alone\n- Tasks: 1.1\n\nIt costs.\n'
  const createFiles = (...names: string[]) =>
    Object.fromEntries(names.map((name) => [`solutions/1-rumors/1-first-word/${name}`, '']))
  const example = createFiles('mistakes/gossips-alone.ts', 'mistakes/gossips-alone.go')
  const repair = createFiles('repairs/gossips-alone.ts', 'repairs/gossips-alone.go')
  const program = { ...example, ...repair }

  it('loads a mistake and its explanation', () => {
    expect(loadFixture(loadKeyMistakes, 'mistakes.md', text, program)).toEqual([
      { slug: 'gossips-alone', tasks: ['1.1'], whyItMatters: 'It costs.', repair: 'gossips-alone' },
    ])
  })

  it.each([
    ['an example program', text, repair, 'no mistakes/'],
    ['a repair', text, example, 'no repairs/'],
    [
      'a repair in Go',
      text,
      { ...example, ...createFiles('repairs/gossips-alone.ts') },
      'no repairs/gossips-alone.go',
    ],
    ['an explanation', text.replace('It costs.', ''), program, 'explain why'],
  ])('rejects a mistake without %s', (_, invalid, files, problem) => {
    const load = () => loadFixture(loadKeyMistakes, 'mistakes.md', invalid, files)
    expect(load).toThrow(contentError(problem, 'mistakes.md:1'))
  })
})
