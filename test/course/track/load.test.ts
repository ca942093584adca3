import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { isOptional } from '../../../lib/course/track/task.ts'
import { contentError, createTempFolder, exercises } from './exercises.ts'

describe('loadTrack', () => {
  it('loads subtracks and tasks in folder order', () => {
    const root = createTempFolder(exercises)
    const { subtracks, tasks, optional } = loadTrack(root)
    expect(optional).toEqual([])
    expect(subtracks).toEqual([
      { number: 1, slug: 'rumors', title: 'Rumors' },
      { number: 2, slug: 'trees', title: 'Trees' },
    ])
    expect(tasks.map(({ number, slug }) => `${number} ${slug}`)).toEqual([
      '1.1 first-word',
      '1.2 second-hand',
      '2.1 tree-house',
    ])
    expect(tasks[2]).toEqual({
      number: '2.1',
      slug: 'tree-house',
      title: 'Live in a Tree',
      level: 'advanced',
      limits: [],
      subtrack: subtracks[1],
      builds: ['1.1', '1.2'],
      folder: join(root, 'exercises/2-trees/1-tree-house'),
    })
  })

  it('sorts folders numerically', () => {
    const files = Object.fromEntries(
      Array.from({ length: 11 }, (_, index) => [
        `exercises/1-rumors/${index + 1}-task-${index + 1}/task.md`,
        `---\ntitle: T\nlevel: beginner\n---\n\nText.\n`,
      ]),
    )
    const subtrack = { 'exercises/1-rumors/subtrack.md': exercises['exercises/1-rumors/subtrack.md'] }
    const { tasks } = loadTrack(createTempFolder({ ...files, ...subtrack }))
    expect(tasks.at(1)?.number).toBe('1.2')
    expect(tasks.at(-1)?.number).toBe('1.11')
  })

  it('accepts CRLF line endings', () => {
    const crlfFiles = Object.entries(exercises).map(([path, text]) => [path, text.replaceAll('\n', '\r\n')])
    const { tasks } = loadTrack(createTempFolder(Object.fromEntries(crlfFiles)))
    expect(tasks[2]?.builds).toEqual(['1.1', '1.2'])
  })
})

describe('an optional task', () => {
  const warmUp = {
    'exercises/0-before/subtrack.md': '---\ntitle: Before\n---\n\nText.\n',
    'exercises/0-before/1-stretch/task.md': buildTaskFile(),
  }

  it('in part 0 comes first and is excluded from track.tasks', () => {
    const track = loadTrack(createTempFolder({ ...exercises, ...warmUp }))
    expect(track.optional).toMatchObject([{ number: '0.1', slug: 'stretch', subtrack: { title: 'Before' } }])
    expect(track.tasks.map(({ number }) => number)).toEqual(['1.1', '1.2', '2.1'])
    expect(track.subtracks.map(({ number }) => number)).toEqual([0, 1, 2])
    expect(allTasks(track).map(({ number }) => number)).toEqual(['0.1', '1.1', '1.2', '2.1'])
    expect(allTasks(track).filter(isOptional)).toEqual(track.optional)
  })

  it('in part 5 comes last, and may have dependencies and numbering gaps', () => {
    const laterParts = {
      ...Object.fromEntries(
        [3, 4, 5].map((part) => [`exercises/${part}-p/subtrack.md`, '---\ntitle: P\n---\n\nText.\n']),
      ),
      'exercises/5-p/2-far/task.md': buildTaskFile('builds: 1.1'),
      'exercises/5-p/4-farther/task.md': buildTaskFile('builds: 5.2, 2.1'),
    }
    const track = loadTrack(createTempFolder({ ...exercises, ...warmUp, ...laterParts }))
    expect(track.tasks.map(({ number }) => number)).toEqual(['1.1', '1.2', '2.1'])
    expect(allTasks(track).map(({ number }) => number)).toEqual(['0.1', '1.1', '1.2', '2.1', '5.2', '5.4'])
  })

  it.each([
    ['be a dependency of a required task', '1-rumors/1-first-word', 'builds: 0.1', 'invalid-dependency'],
    ['share a slug with a required task', '2-trees/2-stretch', '', 'duplicate'],
    ['be task 0 of a required subtrack', '2-trees/0-seed', '', 'misnumbered'],
  ])("can't %s", (_, folder, fields, reason) => {
    const root = createTempFolder({
      ...exercises,
      ...warmUp,
      [`exercises/${folder}/task.md`]: buildTaskFile(fields),
    })
    expect(() => loadTrack(root)).toThrow(expect.objectContaining({ reason }))
  })
})

describe('loadTrack rejects', () => {
  it.each([
    ['missing front matter', 'Say it.\n', 'no-front-matter'],
    ['unclosed front matter', '---\ntitle: T\n', 'no-front-matter'],
    ['a missing title', '---\nlevel: beginner\n---\n\nText.\n', 'missing'],
    ['an unknown level', '---\ntitle: T\nlevel: hard\n---\n\nText.\n', 'invalid-level'],
    ['an empty body', '---\ntitle: T\nlevel: beginner\n---\n', 'empty'],
    ['a dependency on a later task', buildTaskFile('builds: 2.1'), 'invalid-dependency'],
    ['a task that depends on itself', buildTaskFile('builds: 1.1'), 'invalid-dependency'],
  ])('%s', (_, text, reason) => {
    const root = createTempFolder({ ...exercises, 'exercises/1-rumors/1-first-word/task.md': text })
    expect(() => loadTrack(root)).toThrow(contentError(reason, '1-first-word.task.md'))
  })

  it.each([
    ['a misspelled field', buildTaskFile('titel: T'), 'unknown-field'],
    ['a duplicate field', buildTaskFile('title: U'), 'duplicate'],
    ['a field without a value', buildTaskFile('builds'), 'invalid-field'],
  ])('%s, with its line', (_, text, reason) => {
    const root = createTempFolder({ ...exercises, 'exercises/1-rumors/1-first-word/task.md': text })
    expect(() => loadTrack(root)).toThrow(contentError(reason, '1-first-word.task.md:4'))
  })

  it.each([
    ['a duplicate number', '1-rumors/2-b', contentError('misnumbered', '2-(b|second-hand)')],
    ['a numbering gap', '2-trees/3-b', contentError('misnumbered', '3-b')],
    ['a duplicate slug', '2-trees/2-first-word', contentError('duplicate', '2-first-word')],
  ])('%s', (_, folder, error) => {
    const root = createTempFolder({ ...exercises, [`exercises/${folder}/task.md`]: buildTaskFile() })
    expect(() => loadTrack(root)).toThrow(error)
  })

  it('a task folder without task.md', () => {
    const root = createTempFolder({ ...exercises, 'exercises/2-trees/2-bare/notes.txt': '' })
    expect(() => loadTrack(root)).toThrow(/2-bare.task\.md/)
  })

  it('a track without tasks', () => {
    const root = createTempFolder({ 'exercises/study/concepts.md': '' })
    expect(() => loadTrack(root)).toThrow(contentError('no-tasks', 'exercises'))
  })
})

function buildTaskFile(extraFields = ''): string {
  return `---\ntitle: T\nlevel: beginner\n${extraFields}\n---\n\nText.\n`
}
