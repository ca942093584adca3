import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { listPageSources } from '../../../../lib/extras/web/data/sources.ts'
import { hasGoToolchain } from '../../../../lib/runtime/build/go-command.ts'
import type { Bundle } from '../../../../lib/runtime/program/bundle.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createDirWithWorkspace, programPath } from '../../../cli/workbench.ts'

const listSources = (file: string) =>
  listPageSources({ kind: 'go', file, sources: [{ file, text: 'package main' }] } as Bundle, [])

it("puts a learner's Go program on a page, but never our solution", () => {
  expect(listSources('/learner/main.go')).toHaveLength(1)
  expect(listSources(programPath('1.1', 'solution.go'))).toEqual([])
})

it.skipIf(!(await hasGoToolchain()))("keeps the learner's folders out of a panic's stack trace", async () => {
  const cwd = await createDirWithWorkspace({ 'main.go': 'package main\n\nfunc main() { panic("early") }\n' })
  await runWorkbench('grade 0.1 --file main.go', { cwd })
  await runWorkbench('report 0.1', { cwd })
  const page = readFileSync(join(cwd, '0.1.html'), 'utf8')
  expect(page).toMatch(/logged: +main\.go:3/)
  expect(page).not.toContain(basename(cwd))
})
