import * as fc from 'fast-check'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { readStub } from '../../../../lib/course/track/stubs.ts'
import { workspaceFiles } from '../../../../lib/course/workspace/templates.ts'
import { failing, passing } from './class-fixtures.ts'

/** `misplaced` is a correct program that isn't where the task's program belongs. */
export type Program = 'pass' | 'fail' | 'empty' | 'go' | 'notes' | 'misplaced'

const taskFile = '0-warm-up/1-echo.ts'
// A few stubs stand for all of them, which keeps the test fast.
const [echoStub = '', broadcastStub = ''] = allTasks(loadTrack()).map((task) => readStub(task))
const workspace = {
  ...workspaceFiles,
  [taskFile]: echoStub,
  '1-naive-broadcast/1-basic-broadcast.ts': broadcastStub,
}
const strays = { '.DS_Store': 'x', 'notes.md': passing, 'node_modules/x/echo.js': passing }
const places = [
  '0.1 (1).ts',
  '0-warm-up/1-echo (1).ts',
  '0.1/main.ts',
  '0.1/main.go',
  'node.js',
  'a/b/final.ts',
  '.old/0.1.ts',
  'main.py',
  'answer.txt',
]

export const anyLayout = fc.record({
  isWorkspace: fc.boolean(),
  hasStrays: fc.boolean(),
  isZipped: fc.boolean(),
  /** Where a misplaced program is, and whether a failing draft has its name. */
  place: fc.constantFrom(...places),
  hasDraft: fc.boolean(),
})
export type Layout = typeof anyLayout extends fc.Arbitrary<infer Value> ? Value : never

/** One learner's files for task 0.1, by path. */
export function layOut(
  program: Program,
  { isWorkspace, hasStrays, place, hasDraft }: Layout,
): Record<string, string> {
  const file = isWorkspace ? taskFile : '0.1.ts'
  const work = {
    pass: { [file]: passing },
    fail: { [file]: failing },
    empty: { [file]: '' },
    go: { '0.1.go': 'junk' },
    notes: { 'notes.txt': '' },
    // The test's machine can't run Go or Python, so any text stands for a correct program.
    misplaced: { ...(hasDraft && { [file]: failing }), [place]: /\.(go|py)$/.test(place) ? 'junk' : passing },
  }[program]
  // Without a program for 0.1, this one could be a misnamed answer.
  const otherTask = hasStrays && program !== 'notes' && { '1.2.ts': failing }
  return { ...otherTask, ...(isWorkspace && workspace), ...(hasStrays && strays), ...work }
}
