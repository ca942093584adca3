import { execFileSync } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { resolvePackageBin } from '../../bin/build/modules.mjs'
import { lintTask } from '../../lib/authoring/audit/lint-task.ts'
import { buildTaskScaffold } from '../../lib/authoring/new-task/scaffold.ts'
import { loadTrack } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { addFiles } from '../course/track/exercises.ts'
import { addGoModule } from '../support/go-module.ts'
import { createTempDir, spawnWorkbench, track } from './workbench.ts'

/** The linter reads only the names of the checks and requests, and whether the other fields are set. */
const asGrader = (fields: object) => ({ contract: {}, ...fields }) as Grader

const hasGo = await hasGoToolchain()

/** A copy of the repository to create tasks in. */
const repoCopy = createTempDir({ 'test/course/track/task-numbers.test.ts': '' })
const number = `1.${track.tasks.filter(({ subtrack }) => subtrack.number === 1).length + 1}`
const folder = `1-naive-broadcast/${number.slice(2)}-node-id`
const readFromCopy = (file: string) => readFileSync(path.join(repoCopy, file), 'utf8')
const runDev = (...args: string[]) => spawnWorkbench(['dev', ...args], { installDir: repoCopy })
const runNode = (...args: string[]) =>
  execFileSync(process.execPath, args, { cwd: repoCopy, encoding: 'utf8' })

beforeAll(() => {
  const repository = findPackageRoot()
  for (const name of readdirSync(repository)) {
    if (!['.git', 'node_modules', 'test'].includes(name))
      cpSync(path.join(repository, name), path.join(repoCopy, name), { recursive: true })
  }
  symlinkSync(path.join(repository, 'node_modules'), path.join(repoCopy, 'node_modules'), 'junction')
})

describe('dev new', () => {
  const expectRejection = async (taskNumber: string, slug: string) => {
    const { stderr, ...result } = await runDev('new', taskNumber, slug)
    expect(result).toEqual({ code: 2, stdout: '' })
    expect(stderr).toMatch(/^.+\n$/)
    return stderr
  }

  it.each([
    ['1.99', 'node-id', number],
    ['99.1', 'node-id', 'README.md'],
    [number, 'Not a slug', '"Not a slug"'],
    [number, 'batching', '1.4'],
  ])('rejects %s %s with an error that mentions %s', async (taskNumber, slug, detail) => {
    expect(await expectRejection(taskNumber, slug)).toContain(detail)
  })

  it("doesn't overwrite existing files", async () => {
    const existing = `solutions/${folder}/solution.ts`
    addFiles(repoCopy, { [existing]: '// mine\n' })
    expect(await expectRejection(number, 'node-id')).toContain(existing)
    expect(readFromCopy(existing)).toBe('// mine\n')
    rmSync(path.join(repoCopy, existing))
  })
})

describe('a scaffolded task', () => {
  beforeAll(async () => {
    expect(await runDev('new', number, 'node-id')).toMatchObject({ code: 0, stderr: '' })
    expect((await runDev('check', '--task', number)).stderr).toContain('npm run build')
    runNode('bin/build.mjs')
  })

  const taskFolders = ['exercises', 'solutions'].map((area) => `${area}/${folder}`)
  const runDevCheck = async () =>
    JSON.parse((await runDev('check', '--task', number, '--seeds', '1', '--json')).stdout)

  it('compiles', () => {
    addFiles(repoCopy, { 'task.json': JSON.stringify({ extends: './tsconfig.json', include: taskFolders }) })
    expect(runNode(resolvePackageBin('typescript', 'tsc'), '-p', 'task.json')).toBe('')
  })

  it('passes the formatter and linter', () => {
    const biome = resolvePackageBin('@biomejs/biome', 'biome')
    const output = runNode(biome, 'check', '--error-on-warnings', '--reporter=junit', ...taskFolders)
    expect(output).toContain('failures="0" errors="0"')
  })

  it('has a working stub, solution and mistake, but is reported as incomplete', async () => {
    expect(await runDevCheck()).toMatchObject({
      tasks: [{ task: number, complete: false }],
      stubs: [{ failed: true, failedAsExpected: true }],
      solutions: [{ passed: true }],
      variants: [],
      mistakes: [{ slug: 'always-first-node', failed: true, isDiagnosed: true }],
      confusion: [{ isAllCorrect: true }],
      defects: [],
      ok: false,
    })
  })

  it('opens with a problem, and ends with a debrief', async () => {
    const runWorkbench = async (...args: string[]) =>
      (await spawnWorkbench(args, { installDir: repoCopy })).stdout
    expect(await runWorkbench('show', number)).toMatch(
      /Problem.*a simple design\nWhat happened: n2 .*Idea.*Goal.*Follows the protocol/s,
    )
    const solution = path.join(repoCopy, 'solutions', folder, 'solution.ts')
    expect(await runWorkbench('grade', number, '--file', solution)).toMatch(/in 2 replies.*Still breaks:/s)
  })

  it.runIf(hasGo)('has a Go solution that passes, and a Go stub that is not written yet', async () => {
    const stub = readFromCopy(`exercises/${folder}/stub.go`)
    const solution = readFromCopy(`solutions/${folder}/solution.go`)
    const grade = (source: string) => {
      const file = path.join(createTempDir(addGoModule({ 'main.go': source })), 'main.go')
      return spawnWorkbench(['grade', number, '--file', file], { installDir: repoCopy })
    }
    expect(await grade(solution)).toMatchObject({ code: 0 })
    // The workbench never runs an untouched stub.
    expect((await grade(`${stub}// Edited.\n`)).stdout).toContain('Not written yet')
  })

  it('fails dev check if a mistake has no program, or a program has no mistake', async () => {
    const program = (slug: string) => path.join(repoCopy, 'solutions', folder, 'mistakes', `${slug}.ts`)
    renameSync(program('always-first-node'), program('undeclared'))
    const { mistakes } = await runDevCheck()
    renameSync(program('undeclared'), program('always-first-node'))
    expect(mistakes).toMatchObject([
      { slug: 'always-first-node', isDiagnosed: false },
      { slug: 'undeclared', isDiagnosed: false },
    ])
  })

  it('needs limit runs once it states limits', () => {
    const copied = loadTrack(repoCopy)
    const { limits } = requireTask(copied, '1.5', repoCopy)
    const task = { ...requireTask(copied, number, repoCopy), limits }
    const complaint = expect.stringContaining('limitRuns')
    expect(lintTask(repoCopy, copied, task, asGrader({ checks: [] }))).toContainEqual(complaint)
    expect(lintTask(repoCopy, copied, task, asGrader({ checks: [], limitRuns: {} }))).not.toContainEqual(
      complaint,
    )
  })

  it('is complete once every lint problem is fixed', () => {
    const loadTask = () => requireTask(loadTrack(repoCopy), number, repoCopy)
    const checks = [
      { id: 'protocol', name: 'Follows the protocol' },
      { id: 'own-id', name: 'Replies with its own node ID' },
    ]
    const lint = (...extraChecks: typeof checks) =>
      lintTask(
        repoCopy,
        loadTrack(repoCopy),
        loadTask(),
        asGrader({
          checks: [...checks, ...extraChecks],
          problem: {},
          debrief: {},
        }),
      )
    const write = (file: string, text: string) => addFiles(repoCopy, { [file]: text })
    const taskFile = `exercises/${folder}/README.md`
    const addTaskTo = (file: string) =>
      write(file, readFromCopy(file).replace(/^- Tasks: .*/m, `$&, ${number}`))
    const template = readFromCopy(taskFile)
    write(taskFile, template.replace(/^You'll build.*/m, '').replace('## Idea', ''))
    expect(lint().join('\n')).toMatch(/what the learner will build.*"## Idea".*a prediction/s)
    write(taskFile, template.replace(`replay ${number}-problem`, `table ${number} --reference`))
    expect(lint()).toContainEqual(expect.stringContaining('`example`'))
    write(taskFile, template)
    const fixes = [
      () => {
        for (const [file, text] of buildTaskScaffold(repoCopy, loadTask()))
          write(path.relative(repoCopy, file), `${text}\n`)
      },
      () => write(`solutions/${folder}/variants/one.ts`, '// One design.\n'),
      () => write(`solutions/${folder}/variants/two.js`, '// Another design.\n'),
      () => addTaskTo('exercises/study/interview.md'),
      () => addTaskTo('exercises/study/concepts.md'),
      // Adds a dependency. The "12.75" causes a new lint problem (an untested number), which the next fix resolves.
      () => {
        write(`exercises/${folder}/grader/task.json`, JSON.stringify({ level: 'beginner', builds: ['1.1'] }))
        write(taskFile, `${readFromCopy(taskFile)}\nIt takes 12.75 s.\n`)
      },
      () => write('test/course/track/task-numbers.test.ts', `'${number}'`),
    ]
    for (const fix of fixes) {
      const before = lint()
      fix()
      expect(lint(), String(fix)).not.toEqual(expect.arrayContaining(before))
    }
    expect(lint()).toEqual([])
    expect(lint({ id: 'unhinted', name: 'Undocumented check' })).toEqual([
      expect.stringContaining('unhinted'),
      expect.stringContaining('Undocumented check'),
    ])
    rmSync(path.join(repoCopy, 'solutions', folder, 'mistakes'), { recursive: true })
    expect(lint()).toHaveLength(1)
    write(`solutions/${folder}/variants/one.ts`, `// One design.\n${'/'.repeat(80)}\n${'/'.repeat(81)}\n`)
    expect(lint()).toContainEqual(expect.stringContaining('columns: one.ts:3.'))
    write(`exercises/${folder}/stub.ts`, `${'/'.repeat(80)}\n${'/'.repeat(81)}\n`)
    expect(lint()).toContainEqual(expect.stringContaining('columns: stub.ts:2, one.ts:3.'))
  })
})
