import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { readStub } from '../../../../lib/course/track/stubs.ts'
import { workspaceFiles } from '../../../../lib/course/workspace/templates.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { failing, gradeClass, gradeEcho, passing, readCsv, reexport } from './class-fixtures.ts'
import { reuseWorkerResults } from './reuse-workers.ts'

reuseWorkerResults()

/** A path that ends in a slash is an empty folder. */
type Upload = Record<string, string | Uint8Array>

function submit(upload: Upload): string {
  const cwd = createTempDir({ 'map.csv': 'ada,0.1,ada/src/main.ts' })
  for (const [path, contents] of Object.entries(upload)) {
    const file = join(cwd, 'in/ada', path)
    mkdirSync(path.endsWith('/') ? file : dirname(file), { recursive: true })
    if (!path.endsWith('/')) writeFileSync(file, contents)
  }
  return cwd
}

const [stub = ''] = allTasks(loadTrack()).map((task) => readStub(task))
const toUtf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')
const toZip = (text: string) => zipSync({ '0.1.ts': Buffer.from(text) })
const taskFile = '0-warm-up/1-echo.ts'
const starter = { 'examples/echo.ts': passing, 'src/main.ts': failing }
const stale = {
  'src/main.ts': `import a from './a.js'; export default a`,
  'src/a.js': failing,
  'src/a.ts': passing,
}
const clutter = {
  ...workspaceFiles,
  'scratch.ts': failing,
  [`${taskFile}.backup-1`]: failing,
}

it.each<[string, string, Upload]>([
  ["a starter's example", '', starter],
  ['a stub and an example', '', { [taskFile]: stub, 'examples/echo.ts': passing }],
  ['a stub and our solution', '', { '0.1.ts': stub, 'solutions/0-warm-up/1-echo/solution.ts': passing }],
  ['a stub and a document', '', { [taskFile]: stub, '0.1.pdf': '%PDF' }],
  ['a stub and a handout', '0', { [taskFile]: stub, 'handout.pdf': '%PDF' }],
  [
    'a program beside its stub',
    '1',
    { [taskFile]: stub, '0-warm-up/1-echo.js': reexport('../a.ts'), 'a.ts': passing },
  ],
  ['a stub and a numbered program', '1', { [taskFile]: stub, '0.1.ts': passing }],
  ['a numbered example', '', { 'examples/0.1.ts': passing, 'main.ts': failing }],
  ['an example beside Python', '', { 'echo.ts': passing, 'main.py': 'sys.stdin' }],
  ['another version in a zip', '', { '0.1.ts': passing, 'a.zip': toZip(failing) }],
  ['stale output that fails', '', { '0.1.ts': reexport('./a.js'), 'a.js': failing, 'a.ts': passing }],
  ['stale output that passes', '', { '0.1.ts': reexport('./a.js'), 'a.js': passing, 'a.ts': failing }],
  ['an ambiguous import that fails', '', { '0.1.ts': reexport('./a'), 'a.js': passing, 'a.ts': failing }],
  ['a document', '', { 'work.docx': 'PK' }],
  ['an oversized document', '', { 'work.pdf': Buffer.alloc(5 * 2 ** 20) }],
  ['a renamed document', '', { '0.1.ts': '{\\rtf1 export}' }],
  ['a UTF-16 module', '', { '0.1.ts': reexport('./a.ts'), 'a.ts': toUtf16(passing) }],
  ['a nested repository', '', { 'gossip-workspace/': '' }],
  ['an empty zip', '', { 'a.zip': zipSync({ work: {} }) }],
  ['no upload', '0', { '.DS_Store': 'x' }],
  ['an untouched workspace', '0', { ...workspaceFiles, [taskFile]: stub, 'empty/': '' }],
  ['a failure with a write-up', '0', { '0.1.ts': failing, '0.1.pdf': '%PDF' }],
  ['a cluttered workspace', '1', { ...clutter, [taskFile]: passing }],
  ['a numbered program beside a draft', '1', { '0.1.ts': passing, 'draft.ts': failing }],
  ['an unused helper', '1', { 'main.ts': passing, 'a.ts': 'export const a = 1' }],
  ['an identical copy in a zip', '1', { '0.1.ts': passing, 'a.zip': toZip(passing) }],
])('scores %s as "%s" in a merged report and in autograde', async (_, points, upload) => {
  const cwd = submit(upload)
  await runWorkbench('class in --task 0.1 --seed 7 --shard 1/1 --report shard', { cwd })
  await runWorkbench('class merge shard --report out', { cwd })
  expect(readCsv(cwd, 'out/gradebook.csv')).toMatchObject([{ 'Final Points': points }])
  await runWorkbench('autograde in/ada --for gradescope --task 0.1 --seed 7', { cwd })
  const { tests } = JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8'))
  expect(String(tests[0].score ?? '')).toBe(points)
})

it('blanks only the task that a document is named after, if the learner has a program', async () => {
  const { rows } = await gradeClass(submit({ '0.1.ts': passing, '1.1.pdf': '%PDF' }), [
    '--task',
    '0.1',
    '1.1',
    '1.2',
  ])
  expect(rows.map(({ verdict }) => verdict)).toEqual(['passed', 'refused', 'missing'])
})

it('grades the candidate that --map chooses', async () => {
  const cwd = submit({ ...starter, [taskFile]: stub })
  expect((await gradeEcho(cwd)).verdicts.ada).toBe('refused')
  expect((await gradeEcho(cwd, '--map', 'map.csv')).verdicts.ada).toBe('violated')
})

it('grades a mapped program once its stale output is deleted', async () => {
  const cwd = submit(stale)
  expect((await gradeEcho(cwd, '--map', 'map.csv')).verdicts.ada).toBe('refused')
  rmSync(join(cwd, 'in/ada/src/a.js'))
  expect((await gradeEcho(cwd, '--map', 'map.csv')).verdicts.ada).toBe('passed')
})
