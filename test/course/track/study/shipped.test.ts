import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commands } from '../../../../lib/cli/commands.ts'
import { optionSpecs } from '../../../../lib/cli/options.ts'
import { loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { loadConcepts } from '../../../../lib/course/track/study/concepts.ts'
import { findConcept } from '../../../../lib/course/track/study/find-concept.ts'
import { loadInterviewQuestions } from '../../../../lib/course/track/study/interview.ts'
import { loadKeyMistakes } from '../../../../lib/course/track/study/key-mistakes.ts'
import { loadPrerequisites } from '../../../../lib/course/track/study/prerequisites.ts'
import { loadReadingList } from '../../../../lib/course/track/study/reading.ts'
import { loadKnownMistakes } from '../../../../lib/grading/grade/known-mistakes.ts'

const root = findPackageRoot()
const track = loadTrack(root)
const questions = loadInterviewQuestions(root, track)
const words = (text: string) => text.split(/\s+/).join(' ')
const fileText = (name: string) => words(readFileSync(join(root, 'exercises', 'study', name), 'utf8'))

describe('the interview', () => {
  it('asks at least 24 questions, at least five about each part of the track', () => {
    expect(questions.length).toBeGreaterThanOrEqual(24)
    const about = (part: number) =>
      questions.filter(({ tasks }) => tasks.some((task) => task.startsWith(`${part}.`))).length
    const parts = new Set(track.tasks.map(({ subtrack }) => subtrack.number))
    for (const number of parts) expect(about(number)).toBeGreaterThanOrEqual(5)
  })

  it('names concepts that can be looked up', () => {
    const concepts = loadConcepts(root, track)
    const named = new Set(questions.flatMap(({ concepts }) => concepts))
    expect([...named].filter((name) => findConcept(concepts, name).kind !== 'found')).toEqual([])
  })
})

describe('the concepts and the reading', () => {
  it('are at least 58 terms and four works', () => {
    expect(loadConcepts(root, track).length).toBeGreaterThanOrEqual(58)
    expect(loadReadingList(root, track).length).toBeGreaterThanOrEqual(4)
  })
})

describe('the mistakes', () => {
  it('that matter most are known to their graders', async () => {
    const key = loadKeyMistakes(root, track)
    const known = (await loadKnownMistakes(root, track.tasks, key)).map(
      ({ task, slug }) => `${task.number} ${slug}`,
    )
    const told = key.flatMap(({ slug, tasks }) => tasks.map((task) => `${task} ${slug}`))
    expect(told.filter((name) => !known.includes(name))).toEqual([])
  })
})

describe('the prerequisites', () => {
  const prerequisites = loadPrerequisites(root, track)
  const neededBy = (number: string) =>
    prerequisites.filter(({ tasks }) => tasks.includes(number)).map(({ title }) => title)

  it('are few for the first tasks', () => {
    expect(neededBy('0.1')).toEqual(['Reading TypeScript'])
    expect(neededBy('1.1')).toEqual(['Reading TypeScript', 'Nodes that answer requests in JSON'])
  })

  it('have the warm-up for practice where it helps, and no task that needs what it teaches', () => {
    const practised = prerequisites.filter(({ practice }) => practice.includes('0.1'))
    expect(practised.map(({ title }) => title)).toEqual(['Nodes that answer requests in JSON'])
    const circular = prerequisites.filter(({ tasks, practice }) =>
      practice.some((task) => tasks.includes(task)),
    )
    expect(circular).toEqual([])
  })

  it('do not give away the warm-up, which comes after them', () => {
    expect(fileText('prerequisites.md')).not.toContain('echo_ok')
  })
})

describe('a command that a study text names', () => {
  const files = ['interview.md', 'mistakes.md', 'concepts.md', 'reading.md', 'prerequisites.md']

  it.each(files)('in %s is one', (name) => {
    const named = [...fileText(name).matchAll(/`npx workbench ([^`]*)`/g)].map(([, line = '']) => line)
    const wrong = named.filter((line) => {
      const command = commands.find(({ name }) => name === line.split(' ')[0])
      const flags = line.match(/--[a-z]+/g) ?? []
      const has = (flag: string) =>
        command?.options.some((option) => optionSpecs[option].flags.split(' ')[0] === flag)
      return command === undefined || !flags.every(has)
    })
    expect(wrong).toEqual([])
  })
})
