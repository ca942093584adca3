import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { getDeclarationsPath } from '../../../lib/course/track/root.ts'
import { readStub } from '../../../lib/course/track/stubs.ts'
import { readCodeBlock, readDoc } from '../../package/docs.ts'
import { typeCheck } from './type-check.ts'

const page = 'exercises/node-api.md'

it("has an example that type-checks, and lists exactly the node's members", async () => {
  const members = readDoc(page).match(/(?<=^- `node\.)\w+/gm) ?? []
  const files = {
    'example.ts': readCodeBlock(page, 'ts'),
    'members.ts': `import type { Node } from 'gossip-workbench'
export const listed: Record<keyof Node, 1> = { ${members.map((name) => `${name}: 1`)} }`,
  }
  expect(await typeCheck(readFileSync(getDeclarationsPath(), 'utf8'), files)).toBe('')
})

it('is named by every stub', () => {
  const pointer = '// The node API is documented in ../.workbench/types/node-api.md.\n'
  for (const task of allTasks(loadTrack())) expect(readStub(task)).toContain(pointer)
})
