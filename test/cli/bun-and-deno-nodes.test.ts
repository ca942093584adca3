import { expect, it } from 'vitest'
import { gradeAsJson, runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const reply = `const { src, dest, body } = JSON.parse(line)
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo } }))`
const serve = (before = '') => `import { createInterface } from 'node:readline'
  for await (const line of createInterface({ input: process.stdin })) { ${before}\n${reply} }`

const cwd = createTempDir({
  'console.ts': `for await (const line of console) { ${reply} }`,
  'writer.ts': `const out = Bun.stdout.writer()\nfor await (const line of console) out.write(line)`,
  'caught.ts': serve('try { await Bun.sleep(1) } catch { continue }'),
  'sqlite.ts': `${serve()}\nimport 'bun:sqlite'`,
  'stdin.ts':
    '#!/usr/bin/env -S deno run\nif (import.meta.main) for await (const chunk of Deno.stdin.readable);',
  'jsr.ts': "import 'jsr:@std/streams'",
  'npm.ts': "import 'npm:zod'",
  'url.ts': "import 'https://deno.land/std/io/mod.ts'",
  'portable.ts': `#!/usr/bin/env bun\n${serve("if (typeof Deno !== 'undefined') Deno.exit(); if (globalThis.Bun) Bun.gc()")}`,
})

it.each([
  ['console.ts', 'Bun'],
  ['writer.ts', 'Bun'],
  ['caught.ts', 'Bun'],
  ['sqlite.ts', 'Bun'],
  ['stdin.ts', 'Deno'],
  ['jsr.ts', 'Deno'],
  ['npm.ts', 'Deno'],
  ['url.ts', 'Deno'],
])('gives %s no verdict, because it needs %s', async (file, needsRuntime) => {
  expect(await gradeAsJson(`0.1 --file ${file}`, { cwd })).toMatchObject({
    code: 3,
    report: { isUnsupported: true, needsRuntime },
  })
})

it('grades a program that only tests for Bun and Deno', async () => {
  expect((await gradeAsJson('0.1 --file portable.ts', { cwd })).report.verdict).toBe('passed')
})

it.each([
  ['grade 0.1 --file writer.ts', 'npx workbench grade 0.1 --bin bun writer.ts'],
  ['grade 0.1 --file jsr.ts', 'npx workbench grade 0.1 --bin deno -- run --allow-all jsr.ts'],
  ['test --bin writer.ts -w echo', '  --bin bun writer.ts'],
  ['test --bin jsr.ts -w echo', '  --bin deno -- run --allow-all jsr.ts'],
])('follows %s with the command for real time', async (args, command) => {
  const { stdout, stderr } = await runWorkbench(args, { cwd })
  expect(stdout + stderr).toContain(`${command}\n`)
})
