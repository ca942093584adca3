import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commands } from '../../../lib/cli/commands.ts'
import { loadConcepts } from '../../../lib/course/study/concepts.ts'
import { findConcept } from '../../../lib/course/study/find-concept.ts'
import { findFeaturedQuestion, loadInterviewQuestions } from '../../../lib/course/study/interview.ts'
import { loadKeyMistakes } from '../../../lib/course/study/key-mistakes.ts'
import { loadPrerequisites } from '../../../lib/course/study/prerequisites.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { wrap } from '../../../lib/render/format/text.ts'
import { loadKnownMistakes } from '../../../lib/rules/grader/known-mistakes.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { keyTable } from '../../../lib/tui/kit/keys/key-table.ts'

const root = findPackageRoot()
const track = loadTrack(root)
const questions = loadInterviewQuestions(root, track)
const collapseWhitespace = (text: string) => text.split(/\s+/).join(' ')
const readStudyText = (name: string) =>
  collapseWhitespace(readFileSync(join(root, 'exercises', 'study', name), 'utf8'))

describe('the interview', () => {
  it.each(allTasks(track))('has a question about $number for its debrief', (task) => {
    const featured = findFeaturedQuestion(questions, task)
    expect(featured?.tasks[0]).toBe(task.number)
  })

  it.each([
    ['2.1', 'forwards a value once'],
    ['2.2', 'fanout of 15'],
    ['2.3', 'push, pull'],
    ['4.4', 'last-writer-wins lose'],
  ])('features the idea of %s: %s', (number, idea) => {
    expect(findFeaturedQuestion(questions, { number })?.question).toContain(idea)
  })

  it('has a key to tick each key point', () => {
    expect(questions.filter(({ keyPoints }) => keyPoints.length > keyTable.tick.keys.length)).toEqual([])
  })

  it('has no Markdown in its key points, which are printed verbatim', () => {
    expect(questions.flatMap(({ keyPoints }) => keyPoints).filter((point) => /[`*]/.test(point))).toEqual([])
  })

  it('fits each follow-up and its answer on one screen', () => {
    const countRows = (text: string) =>
      text
        .split('\n\n')
        .reduce((rows, paragraph) => rows + 1 + wrap(collapseWhitespace(paragraph), 74).length, -1)
    const followUps = questions.flatMap(({ followUps }) => followUps)
    expect(followUps.filter(({ question, answer }) => countRows(`${question}\n\n${answer}`) > 14)).toEqual([])
  })

  it("refers only to challenges of a question's own tasks", async () => {
    const owners = new Map<string, string>()
    for (const task of allTasks(track))
      for (const { slug } of (await loadGrader(root, task)).challenges ?? []) owners.set(slug, task.number)
    const unresolved = questions.flatMap(({ tasks, challenges }) =>
      challenges.filter((slug) => !tasks.some((task) => task === owners.get(slug))),
    )
    expect(unresolved).toEqual([])
  })

  it('refers only to concepts in the glossary', () => {
    const concepts = loadConcepts(root, track)
    const mentioned = new Set(questions.flatMap(({ concepts }) => concepts))
    expect([...mentioned].filter((name) => findConcept(concepts, name).kind !== 'found')).toEqual([])
  })
})

it('every mistake has one definition and one example', async () => {
  const tasks = allTasks(track)
  const catalog = await loadKnownMistakes(root, tasks, [])
  expect(catalog.filter(({ program }) => !existsSync(program))).toEqual([])
  for (const task of tasks)
    for (const { slug, title, cause, fix } of (await loadGrader(root, task)).mistakes)
      expect(catalog.filter((known) => known.slug === slug)).toMatchObject([{ title, cause, fix }])
})

it("every mistake's title and fix fit in three rows of an 80-column screen", async () => {
  const catalog = await loadKnownMistakes(root, allTasks(track), [])
  const tooLong = catalog.filter(({ title, fix }) => wrap(`Likely cause: ${title}. ${fix}`, 78).length > 3)
  expect(tooLong.map(({ slug }) => slug)).toEqual([])
})

it("no mistake's advice needs the node API, which a Go program lacks", async () => {
  const catalog = await loadKnownMistakes(root, allTasks(track), [])
  const needsApi = (text: string) =>
    /\b(node|JSON|performance)\.[a-z]/.test(text.split('In the node API,')[0] ?? '')
  expect(catalog.filter(({ cause, fix }) => [cause, fix].some(needsApi)).map(({ slug }) => slug)).toEqual([])
})

describe('the key mistakes', () => {
  it("are declared by their tasks' graders", async () => {
    const keyMistakes = loadKeyMistakes(root, track)
    const known = (await loadKnownMistakes(root, track.tasks, keyMistakes)).map(
      ({ task, slug }) => `${task.number} ${slug}`,
    )
    const listed = keyMistakes.flatMap(({ slug, tasks }) => tasks.map((task) => `${task} ${slug}`))
    expect(listed.filter((name) => !known.includes(name))).toEqual([])
  })
})

describe('the prerequisites', () => {
  const prerequisites = loadPrerequisites(root, track)
  const getPrerequisites = (number: string) =>
    prerequisites.filter(({ tasks }) => tasks.includes(number)).map(({ title }) => title)

  it('are minimal for the first tasks', () => {
    expect(getPrerequisites('0.1')).toEqual(['Reading TypeScript'])
    expect(getPrerequisites('1.1')).toEqual(['Reading TypeScript', 'JSON requests and replies'])
  })

  it('suggest the warm-up as practice, and never a task that requires them', () => {
    const taughtByWarmUp = prerequisites.filter(({ practice }) => practice.includes('0.1'))
    expect(taughtByWarmUp.map(({ title }) => title)).toEqual(['JSON requests and replies'])
    const circular = prerequisites.filter(({ tasks, practice }) =>
      practice.some((task) => tasks.includes(task)),
    )
    expect(circular).toEqual([])
  })

  it("don't reveal the warm-up's solution", () => {
    expect(readStudyText('prerequisites.md')).not.toContain('echo_ok')
  })
})

describe('commands quoted in study files', () => {
  const files = ['interview.md', 'mistakes.md', 'concepts.md', 'reading.md', 'prerequisites.md']

  it.each(files)('exist and use valid flags in %s', (name) => {
    const mentioned = [...readStudyText(name).matchAll(/`npx workbench ([^`]*)`/g)].map(
      ([, line = '']) => line,
    )
    const invalid = mentioned.filter((line) => {
      const command = commands.find(({ name }) => name === line.split(' ')[0])
      const flags = line.match(/--[a-z-]+/g) ?? []
      const isSupported = (flag: string) =>
        Object.values(command?.options ?? {}).some((option) => option.flags.split(' ')[0] === flag)
      return command === undefined || !flags.every(isSupported)
    })
    expect(invalid).toEqual([])
  })
})
