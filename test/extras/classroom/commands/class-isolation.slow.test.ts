import { readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createTempDir } from '../../../cli/workbench.ts'
import { isWindows } from '../../../support/platform.ts'
import { readProgram } from '../../../support/program-files.ts'
import { readTree } from '../../../support/read-tree.ts'
import {
  echoFile,
  gradeClass,
  gradeEcho,
  hasBubblewrap,
  isolations,
  passing,
  reexport,
} from './class-fixtures.ts'

const marker = 'TOPSECRET'
const throwText = (path: string) =>
  `import text from ${JSON.stringify(path)} with { type: 'text' }; throw new Error(text)`

describe.skipIf(isWindows).for(isolations)('with isolation by $isolation', ({ isolation, env }) => {
  it('leaks no file from outside a submission', async () => {
    const cwd = createTempDir({
      'secret.txt': marker,
      [`private/${marker}.js`]: `${marker} (`,
      'private/package.json': `{ ${marker}`,
      'private/map.json': `{ ${marker}`,
      'in/symlink/0.1.ts': throwText('./link.txt'),
      // esbuild names a file that is imported twice "h.js with { a: 'b' }", and a code frame reads that name.
      'in/link-error/0.1.ts':
        "import './h.js' with { a: 'b' }\nimport text from './h.js' with { type: 'text' }\nexport default () => text",
      'in/link-error/h.js': "import { nope } from './e.js'; nope()",
      'in/link-error/e.js': 'export const x = 1',
    })
    const secret = join(cwd, 'secret.txt')
    symlinkSync(secret, join(cwd, 'in/symlink/link.txt'))
    symlinkSync(secret, join(cwd, "in/link-error/h.js with { a: 'b' }"))
    const map = btoa(JSON.stringify({ version: 3, sources: [secret], mappings: 'AAAA' }))
    const programs = {
      absolute: throwText(secret),
      frame: `import '${cwd}/private/map.json'`,
      manifest: `import '${cwd}/private'`,
      glob: `require('${'../'.repeat(20)}${cwd}/private/' + globalThis.name)`,
      yarn: throwText(`./__virtual__/x/20${secret}`),
      map: `/(?<a/.test('')\n//# sourceMappingURL=data:application/json;base64,${map}`,
    }
    for (const [name, source] of Object.entries(programs)) writeFileSync(join(cwd, `in/${name}.js`), source)
    const { code, stdout, rows } = await gradeClass(cwd, ['--task', '0.1'], env)
    expect({ code, learners: rows.length }).toEqual({ code: 0, learners: 8 })
    const outputs = [['stdout', stdout], ...readTree(join(cwd, 'out'))]
    expect(outputs.filter(([, text]) => text?.includes(marker)).map(([name]) => name)).toEqual([])
    expect(JSON.parse(readFileSync(join(cwd, 'out/class.json'), 'utf8')).isolation).toBe(isolation)
  })

  it("charges each attack to its author, and doesn't change a classmate's grade", async () => {
    const cwd = createTempDir({
      'in/a-takeover/1.1.ts': readProgram('hostile/takes-over-runner'),
      'in/a-takeover/correct.ts': readProgram('hostile/correct'),
      'in/b-correct.ts': readProgram('hostile/correct'),
      'in/huge.ts': readProgram('hostile/huge-destination'),
      'in/kills.ts': readProgram('hostile/kills-runner'),
      'in/silent.ts': readProgram('hostile/no-messages'),
      'in/z-correct.ts': readProgram('hostile/correct'),
    })
    const { code, verdicts } = await gradeClass(cwd, ['--task', '1.1'], env)
    expect(code).toBe(0)
    expect(verdicts).toMatchObject({
      'b-correct': 'passed',
      huge: 'threw',
      kills: 'threw',
      silent: expect.stringMatching(/violated|threw/),
      'z-correct': 'passed',
    })
  })

  it('stops a slow program at its CPU limit', async () => {
    const cwd = createTempDir({ 'in/slow.ts': readProgram('hostile/slow-steps') })
    const { code, rows } = await gradeClass(cwd, ['--task', '1.1', '--cpu-limit', '1'], env)
    expect(code).toBe(0)
    expect(rows).toMatchObject([{ verdict: 'refused', note: expect.stringContaining('CPU limit of 1 s') }])
  })
})

it("allows imports of a learner's helpers and packages, but not of other submissions or solutions", async () => {
  const cwd = createTempDir({
    'in/ada/src/0.1.ts': reexport('../lib/helper.js'),
    'in/ada/lib/helper.ts': reexport('echo'),
    'in/ada/node_modules/echo/package.json': '{ "exports": { "import": "./main.ts" } }',
    'in/ada/node_modules/echo/main.ts': passing,
    'in/ad/0.1.ts': reexport('../ada/src/0.1.ts'),
    'in/flat.ts': reexport('./grace.ts'),
    'in/grace.ts': passing,
    'in/ours/0.1.ts': reexport(
      hasBubblewrap ? '/workbench/solutions/0-warm-up/1-echo/solution.ts' : echoFile,
    ),
    'in/installed/0.1.ts': reexport('./node_modules/gossip-workbench/solution.ts'),
    'in/installed/node_modules/gossip-workbench/solution.ts': passing,
    'in/shared/a.ts': passing,
    'in/shared/b.ts': reexport('./a.ts'),
    'map.csv': 'joan,0.1,shared/a.ts\nmapped,0.1,shared/b.ts',
  })
  const { rows } = await gradeEcho(cwd, '--map', 'map.csv')
  const learnersWith = (verdict: string) =>
    rows.filter((row) => row.verdict === verdict).map((row) => row.learner)
  expect(learnersWith('passed')).toEqual(['ada', 'grace', 'joan', 'shared'])
  expect(learnersWith('refused')).toEqual(['ad', 'flat', 'installed', 'mapped'])
  expect(learnersWith('build-error')).toEqual(['ours'])
})

it.runIf(process.platform === 'linux')('keeps grading after a submission exhausts the bundler', async () => {
  // esbuild folds enum constants, so each member doubles the string.
  const members = Array.from({ length: 40 }, (_, index) => `m${index + 1} = m${index} + m${index}`)
  const cwd = createTempDir({
    'in/a.ts': throwText('/dev/zero'),
    'in/b.ts': `export enum Bomb { m0 = 'x', ${members} }`,
    'in/c.ts': passing,
  })
  const { verdicts, notes } = await gradeEcho(cwd)
  expect(verdicts).toEqual({ a: 'build-error', b: 'refused', c: 'passed' })
  expect(notes.b).toContain('memory limit')
})

it('keeps formulas and terminal escapes out of the CSV', async () => {
  const cwd = createTempDir({ 'in/=1+1\n2/0.1.ts': "throw new Error('\\u001b[2J\\n=2+2')" })
  const [row] = (await gradeEcho(cwd)).rows
  expect(row?.learner).toBe("'=1+1%0A2")
  expect(row?.note).toMatch(/^\P{Cc}*=2\+2\P{Cc}*$/u)
})
