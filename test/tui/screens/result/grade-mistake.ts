import path from 'node:path'
import { afterAll, assert, expect, vi } from 'vitest'
import { loadTrack } from '../../../../lib/course/track/load.ts'
import { requireTask } from '../../../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { listPrograms } from '../../../../lib/course/track/solutions.ts'
import { grade } from '../../../../lib/grading/grade/grade.ts'
import type { GradeEvent } from '../../../../lib/report/grade-event.ts'
import { loadGrader } from '../../../../lib/rules/grader/load-grader.ts'
import { bundleProgram } from '../../../../lib/runtime/kinds/bundle.ts'
import { recordCode } from '../../../../lib/runtime/sandbox/record-code.ts'
import { Sandbox } from '../../../../lib/runtime/sandbox/sandbox.ts'
import type { TuiSession } from '../../../../lib/tui/app/session.ts'
import type { TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { inspect } from '../../start-session.ts'

const root = findPackageRoot()

export const track = loadTrack(root)

/** Test files share their modules, so each one needs its own sandbox. */
export function setUpGrading() {
  const sandbox = new Sandbox(path.join(root, 'dist'), 1)
  afterAll(() => sandbox.close())
  return (number: string, name: string) => gradeMistake(sandbox, number, name)
}

/** Grades a shipped mistake with the real grader. `recordCode` reruns that program. */
async function gradeMistake(sandbox: Sandbox, number: string, name: string) {
  const task = requireTask(track, number, root)
  const file = listPrograms(task, 'mistakes').find((other) => path.parse(other).name === name)
  assert(file)
  const events: GradeEvent[] = []
  const grader = await loadGrader(root, task)
  const { report } = await grade({
    task,
    grader,
    file,
    seed: 1,
    sandbox,
    now: () => 0,
    onEvent: (event) => events.push(event),
  })
  const bundled = await bundleProgram(file)
  assert(bundled.kind === 'built')
  const record: TuiServices['recordCode'] = (_file, trace, limit) =>
    recordCode(sandbox, bundled.bundle, trace, { auditsWrites: true, ...limit })
  return { events, report, recordCode: record }
}

const timeout = 60_000

export const waitForStepper = (session: TuiSession) =>
  vi.waitFor(() => expect(inspect(session).stepper?.code.kind).toMatch(/recorded|absent/), timeout)
