import { expect, it } from 'vitest'
import { listPageSources } from '../../../lib/extras/web/data/sources.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import { programPath } from '../../cli/workbench.ts'

const listSources = (file: string) =>
  listPageSources({ kind: 'go', file, sources: [{ file, text: 'package main' }] } as Bundle, [])

it("puts a learner's Go program on a page, but never our solution", () => {
  expect(listSources('/learner/main.go')).toHaveLength(1)
  expect(listSources(programPath('1.1', 'solution.go'))).toEqual([])
})
