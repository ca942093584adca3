import { execFileSync } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { resolvePackageBin } from '../../bin/build/modules.mjs'
import { lintTask } from '../../lib/course/track/lint-task.ts'
import { loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { buildTaskScaffold } from '../../lib/course/track/scaffold.ts'
import { addFiles } from '../course/track/exercises.ts'
import { createTempDir, runWorkbench, track } from './workbench.ts'

/** A copy of the repository, in which a task is made. */
const copy = createTempDir({ 'test/course/track/task-figures.test.ts': '' })
const number = `1.${track.tasks.filter(({ subtrack }) => subtrack.number === 1).length + 1}`
const folder = `1-naive-broadcast/${number.slice(2)}-who-is-it`
const inCopy = (file: string) => readFileSync(path.join(copy, file), 'utf8')
const dev = (...args: string[]) => runWorkbench(['dev', ...args], { installDir: copy })
const node = (...args: string[]) => execFileSync(process.execPath, args, { cwd: copy, encoding: 'utf8' })

beforeAll(() => {
  const repository = findPackageRoot()
  for (const name of readdirSync(repository)) {
    if (!['.git', 'node_modules', 'test'].includes(name))
      cpSync(path.join(repository, name), path.join(copy, name), { recursive: true })
  }
  symlinkSync(path.join(repository, 'node_modules'), path.join(copy, 'node_modules'), 'junction')
})

describe('dev new', () => {
  const refused = async (wanted: string, slug: string) => {
    const { stderr, ...ended } = await dev('new', wanted, slug)
    expect(ended).toEqual({ code: 2, stdout: '' })
    expect(stderr).toMatch(/^.+\n$/)
    return stderr
  }

  it.each([
    ['1.99', 'who-is-it', `the next one there is ${number}.`],
    ['99.1', 'who-is-it', '"99.1" is in no part of the track'],
    [number, 'Who is it?', '"Who is it?" can\'t be the name of a task'],
    [number, 'batching', 'Task 1.4 is called batching already'],
  ])('refuses %s %s in a sentence', async (wanted, slug, sentence) => {
    expect(await refused(wanted, slug)).toContain(sentence)
  })

  it('writes over nothing', async () => {
    const mine = `solutions/${folder}/solution.ts`
    addFiles(copy, { [mine]: '// mine\n' })
    expect(await refused(number, 'who-is-it')).toContain('solution.ts is there already')
    expect(inCopy(mine)).toBe('// mine\n')
    rmSync(path.join(copy, mine))
  })
})

describe('a task made by dev new', () => {
  beforeAll(async () => {
    expect(await dev('new', number, 'who-is-it')).toMatchObject({ code: 0, stderr: '' })
    expect((await dev('check', '--task', number)).stderr).toContain('run `npm run build` first')
    node('bin/build.mjs')
  })

  const places = ['exercises', 'solutions'].map((area) => `${area}/${folder}`)
  const proof = async () =>
    JSON.parse((await dev('check', '--task', number, '--seeds', '1', '--json')).stdout)

  it('compiles', () => {
    addFiles(copy, { 'task.json': JSON.stringify({ extends: './tsconfig.json', include: places }) })
    expect(node(resolvePackageBin('typescript', 'tsc'), '-p', 'task.json')).toBe('')
  })

  it('is formatted, and the linter has nothing against it', () => {
    const said = node(resolvePackageBin('@biomejs/biome', 'biome'), 'check', '--error-on-warnings', ...places)
    expect(said).toMatch(/^Checked \d+ files/)
  })

  it('has a stub that fails, a solution that passes and a mistake that is named, and is not complete', async () => {
    expect(await proof()).toMatchObject({
      tasks: [{ task: number, complete: false }],
      stubs: [{ failed: true, asMeant: true }],
      solutions: [{ passed: true }],
      variants: [],
      mistakes: [{ slug: 'always-first-node', failed: true, named: true }],
      confusion: [{ clear: true }],
      ok: false,
    })
  })

  it('is told of a mistake without a program, and of a program without a mistake', async () => {
    const program = (slug: string) => path.join(copy, 'solutions', folder, 'mistakes', `${slug}.ts`)
    renameSync(program('always-first-node'), program('nobody'))
    const { mistakes } = await proof()
    renameSync(program('nobody'), program('always-first-node'))
    expect(mistakes).toMatchObject([
      { slug: 'always-first-node', named: false, message: expect.stringMatching(/^No program makes this/) },
      { slug: 'nobody', named: false, message: expect.stringMatching(/^The grader does not know this/) },
    ])
  })

  it('is complete once all has been done that dev check says', () => {
    const find = () => {
      const now = loadTrack(copy)
      const task = now.tasks.find((one) => one.number === number)
      if (task === undefined) throw new Error(`There is no task ${number}.`)
      return { now, task }
    }
    const gaps = () => {
      const { now, task } = find()
      return lintTask(copy, now, task, [{ name: 'Every request gets its answer' }, ...own]).join('\n')
    }
    /** The checks that its grader has besides. */
    let own = [{ name: 'A node answers with its own name' }]
    const write = (file: string, text: string) => addFiles(copy, { [file]: text })
    const ofTask = `exercises/${folder}/task.md`
    const alsoIn = (file: string) => write(file, inCopy(file).replace(/^tasks: .*/m, `$&, ${number}`))
    const steps: [gap: string, close: () => void][] = [
      [
        'the example is still there',
        () => {
          for (const [file, text] of buildTaskScaffold(copy, find().task))
            write(path.relative(copy, file), `${text}\n`)
        },
      ],
      ['has 1 of at least', () => write(`exercises/${folder}/hints.md`, hints)],
      ['variants has 0 of', () => write(`solutions/${folder}/variants/one.ts`, '')],
      ['No variant is in JavaScript', () => write(`solutions/${folder}/variants/two.js`, '')],
      ['No interview question', () => alsoIn('exercises/study/interview.md')],
      ['No concept', () => alsoIn('exercises/study/concepts.md')],
      [
        'takes for granted',
        () => write(ofTask, inCopy(ofTask).replace('\n---\n', '\nbuilds: 1.1\n---\nIt takes 12.75 s.\n')),
      ],
      [
        "figures that its grader doesn't: 12.75 s",
        () => write('test/course/track/task-figures.test.ts', `'${number}'`),
      ],
    ]
    for (const [gap, close] of steps) {
      expect(gaps()).toContain(gap)
      close()
      expect(gaps()).not.toContain(gap)
    }
    expect(gaps()).toBe('')
    own = [...own, { name: 'It is polite' }]
    expect(gaps()).toMatch(/^The details in task.md say nothing of a check: add "### It is polite".*$/)
    own = own.slice(0, 1)
    rmSync(path.join(copy, 'solutions', folder, 'mistakes'), { recursive: true })
    expect(gaps()).toMatch(/^No mistake is known.*$/)
  })
})

const hints = [1, 2, 3].map((level) => `## Hint ${level}\n\nMore.\n`).join('\n')
