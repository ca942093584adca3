import { expect, it } from 'vitest'
import { explainDataRace } from '../../lib/report/data-race.ts'
import type { RacingAccess } from '../../lib/simulator/trace/event.ts'

const read: RacingAccess = { kind: 'read', file: '/app/main.go', line: 9, callee: 'Node.ID' }
const write: RacingAccess = { kind: 'write', file: '/mod/node.go', line: 48 }
const explain = (...accesses: RacingAccess[]) => explainDataRace({ node: 'n1', accesses }, '/app/main.go')

it("advises a mutex only if both lines are the author's", () => {
  expect(explain(write, read)).toMatchObject({ line: 9, fatalError: expect.stringContaining('same mutex') })
  expect(explain({ ...write, libraryFunction: 'Node.Init' }, read).fatalError).toContain('"init" handler')
  expect(explain({ ...write, libraryFunction: 'Node.Run' }, read).fatalError).not.toContain('same mutex')
})
