import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { isOptional } from '../../../lib/course/track/task.ts'
import { buildTaskFiles, contentError, createTempFolder, exercises } from './exercises.ts'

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
    const folders = Array.from({ length: 11 }, (_, index) => `1-rumors/${index + 1}-task-${index + 1}`)
    const files = Object.assign({}, ...folders.map((folder) => buildTaskFiles(folder)))
    const subtrack = { 'exercises/1-rumors/README.md': exercises['exercises/1-rumors/README.md'] }
    const { tasks } = loadTrack(createTempFolder({ ...files, ...subtrack }))
    expect(tasks.at(1)?.number).toBe('1.2')
    expect(tasks.at(-1)?.number).toBe('1.11')
  })

  it('accepts CRLF line endings', () => {
    const crlfFiles = Object.entries(exercises).map(([path, text]) => [path, text.replaceAll('\n', '\r\n')])
    const { tasks } = loadTrack(createTempFolder(Object.fromEntries(crlfFiles)))
    expect(tasks[2]?.title).toBe('Live in a Tree')
  })
})

describe('an optional task', () => {
  const warmUp = {
    'exercises/0-before/README.md': '# 0. Before\n\nText.\n',
    ...buildTaskFiles('0-before/1-stretch'),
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
        [3, 4, 5].map((part) => [`exercises/${part}-p/README.md`, `# ${part}. P\n\nText.\n`]),
      ),
      ...buildTaskFiles('5-p/2-far', { builds: ['1.1'] }),
      ...buildTaskFiles('5-p/4-farther', { builds: ['5.2', '2.1'] }),
    }
    const track = loadTrack(createTempFolder({ ...exercises, ...warmUp, ...laterParts }))
    expect(track.tasks.map(({ number }) => number)).toEqual(['1.1', '1.2', '2.1'])
    expect(allTasks(track).map(({ number }) => number)).toEqual(['0.1', '1.1', '1.2', '2.1', '5.2', '5.4'])
  })

  it.each([
    ['be a dependency of a required task', '1-rumors/1-first-word', ['0.1'], 'earlier, required task'],
    ['share a slug with a required task', '2-trees/2-stretch', [], 'already uses the slug'],
    ['be task 0 of a required subtrack', '2-trees/0-seed', [], 'consecutive'],
  ])("can't %s", (_, folder, builds, problem) => {
    const root = createTempFolder({
      ...exercises,
      ...warmUp,
      ...buildTaskFiles(folder, { builds }),
    })
    expect(() => loadTrack(root)).toThrow(contentError(problem, ''))
  })
})

describe('loadTrack rejects', () => {
  it.each([
    ['a missing heading', 'Say it.\n', '<title>'],
    ["another task's number", '# 1.2 T\n\nText.\n', '<title>'],
    ['a missing title', '# 1.1 \n\nText.\n', '<title>'],
    ['an empty body', '# 1.1 T\n', 'no text'],
  ])('%s', (_, text, problem) => {
    const root = createTempFolder({ ...exercises, 'exercises/1-rumors/1-first-word/README.md': text })
    expect(() => loadTrack(root)).toThrow(contentError(problem, '1-first-word.README.md'))
  })

  it.each([
    ['an unknown level', '{"level": "hard"}', '"level" must'],
    ['a dependency on a later task', '{"level": "beginner", "builds": ["2.1"]}', 'earlier, required task'],
    ['a task that depends on itself', '{"level": "beginner", "builds": ["1.1"]}', 'earlier, required task'],
    ['a misspelled field', '{"level": "beginner", "bulids": []}', 'unknown field'],
    ['a string in place of an array', '{"level": "beginner", "limits": "nodes"}', 'arrays of strings'],
    [
      'a starting point that is not in "builds"',
      '{"level": "beginner", "startsFrom": "0.1"}',
      '"startsFrom" must',
    ],
    ['an unknown limit', '{"level": "beginner", "limits": ["ndoes"]}', 'expected a limit'],
    ['a field without a value', '{"level"}', 'SyntaxError'],
  ])('%s', (_, text, problem) => {
    const root = createTempFolder({ ...exercises, 'exercises/1-rumors/1-first-word/grader/task.json': text })
    expect(() => loadTrack(root)).toThrow(contentError(problem, '1-first-word.grader.task.json'))
  })

  it.each([
    ['a duplicate number', '1-rumors/2-b', contentError('consecutive', '2-(b|second-hand)')],
    ['a numbering gap', '2-trees/3-b', contentError('consecutive', '3-b')],
    ['a duplicate slug', '2-trees/2-first-word', contentError('already uses the slug', '2-first-word')],
  ])('%s', (_, folder, error) => {
    const root = createTempFolder({ ...exercises, ...buildTaskFiles(folder) })
    expect(() => loadTrack(root)).toThrow(error)
  })

  it('a task folder without README.md', () => {
    const root = createTempFolder({ ...exercises, 'exercises/2-trees/2-bare/notes.txt': '' })
    expect(() => loadTrack(root)).toThrow(/2-bare.README\.md/)
  })

  it('a track without tasks', () => {
    const root = createTempFolder({ 'exercises/study/concepts.md': '' })
    expect(() => loadTrack(root)).toThrow(contentError('no tasks', 'exercises'))
  })
})
