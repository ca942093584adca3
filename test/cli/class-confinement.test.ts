import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { isWindows } from '../support/platform.ts'
import { echoFile, gradeEcho, passing, readTree, reexport } from './class-fixtures.ts'
import { createTempDir } from './workbench.ts'

const marker = 'TOPSECRET'
const throwText = (path: string) =>
  `import text from ${JSON.stringify(path)} with { type: 'text' }; throw new Error(text)`

it('leaks no file from outside a submission', async () => {
  const cwd = createTempDir({
    'secret.txt': marker,
    [`private/${marker}.js`]: `${marker} (`,
    'private/package.json': `{ ${marker}`,
    'private/map.json': `{ ${marker}`,
    'in/relative/0.1.ts': throwText('../../secret.txt'),
    'in/symlink/0.1.ts': throwText('./link.txt'),
    'in/frame/0.1.ts': "import '../../private/map.json'",
    'in/manifest/0.1.ts': "import '../../private'",
    'in/main/0.1.ts': "import text from './lib'; throw new Error(text)",
    'in/main/lib/package.json': '{ "main": "../../../secret.txt" }',
    'in/glob/0.1.ts': "require('../../private/' + globalThis.name)",
    'in/flat.ts': throwText('../secret.txt'),
  })
  if (!isWindows) symlinkSync(join(cwd, 'secret.txt'), join(cwd, 'in/symlink/link.txt'))
  writeFileSync(join(cwd, 'in/absolute.ts'), throwText(join(cwd, 'secret.txt')))
  writeFileSync(
    join(cwd, 'in/far-glob.ts'),
    `require('${'../'.repeat(20)}${cwd}/private/' + globalThis.name)`,
  )
  const map = btoa(JSON.stringify({ version: 3, sources: [join(cwd, 'secret.txt')], mappings: 'AAAA' }))
  writeFileSync(
    join(cwd, 'in/map.js'),
    `/(?<a/.test('')\n//# sourceMappingURL=data:application/json;base64,${map}`,
  )
  const { code, stdout, rows } = await gradeEcho(cwd)
  expect({ code, learners: rows.length }).toEqual({ code: 0, learners: 10 })
  const outputs = [['stdout', stdout], ...readTree(join(cwd, 'out'))]
  expect(outputs.filter(([, text]) => text?.includes(marker)).map(([name]) => name)).toEqual([])
})

it("allows imports of a learner's helpers and packages, but not of other submissions or solutions", async () => {
  const cwd = createTempDir({
    'in/ada/src/0.1.ts': reexport('../lib/helper.js'),
    'in/ada/lib/helper.ts': reexport('echo'),
    'in/ada/node_modules/echo/package.json': '{ "exports": { "import": "./main.ts" } }',
    'in/ada/node_modules/echo/main.ts': passing,
    'in/ad/0.1.ts': reexport('../ada/src/0.1.ts'),
    'in/flat_1_1_0.1.ts': reexport('./grace_2_2_0.1.ts'),
    'in/grace_2_2_0.1.ts': passing,
    'in/ours/0.1.ts': reexport(echoFile),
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
  expect(learnersWith('build-error')).toEqual(['ad', 'flat', 'installed', 'mapped', 'ours'])
})

it.runIf(process.platform === 'linux')('keeps grading after a submission exhausts the bundler', async () => {
  // esbuild folds enum constants, so each member doubles the string.
  const members = Array.from({ length: 40 }, (_, index) => `m${index + 1} = m${index} + m${index}`)
  const cwd = createTempDir({
    'in/a.ts': throwText('/dev/zero'),
    'in/b.ts': `export enum Bomb { m0 = 'x', ${members} }`,
    'in/c.ts': passing,
  })
  expect((await gradeEcho(cwd)).verdicts).toEqual({ a: 'build-error', b: 'refused', c: 'passed' })
})

it('keeps formulas and terminal escapes out of the CSV', async () => {
  const cwd = createTempDir({ 'in/=1+1\n2/0.1.ts': "throw new Error('\\u001b[2J\\n=2+2')" })
  const [row] = (await gradeEcho(cwd)).rows
  expect(row?.learner).toBe("'=1+1%0A2")
  expect(row?.note).toMatch(/^\P{Cc}*=2\+2\P{Cc}*$/u)
})
