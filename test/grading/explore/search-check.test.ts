import { expect, it } from 'vitest'
import grader from '../../../exercises/4-epidemic-crdts/2-twopset/grader.ts'
import { runSearchCheck } from '../../../lib/grading/explore/search-check.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import { task } from '../../support/first-task.ts'
import { createFakeBundle } from '../../support/in-process-sandbox.ts'

it('points at a node if the search crashes', async () => {
  const sandbox: ProgramRunner = {
    run: async () => {},
    search: async () => ({ kind: 'error', detail: 'it ran out of memory' }),
  }
  expect(await runSearchCheck({ task, grader, sandbox }, createFakeBundle('buggy'))).toMatchObject({
    result: { status: 'failed', reason: 'search-crashed', steps: [{ kind: 'missing', node: 'n1' }] },
  })
})
