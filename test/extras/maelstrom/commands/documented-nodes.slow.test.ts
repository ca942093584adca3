import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { RealTimeRunner } from '../../../../lib/extras/maelstrom/processes/real-time-runner.ts'
import { Run } from '../../../../lib/rules/checks/run.ts'
import { loadGrader } from '../../../../lib/rules/grader/load-grader.ts'
import { createTempDir, executable } from '../../../cli/workbench.ts'
import { readCodeBlock } from '../../../package/docs.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'
import { realTime } from '../real-time.ts'

const root = findPackageRoot()
const folder = createTempDir()

const canRun = (command: string, ...args: string[]) => spawnSync(command, args).status === 0

it.skipIf(!canRun('go', 'version'))('the Go example passes', { timeout: 600_000 }, () => {
  writeFileSync(join(folder, 'main.go'), readCodeBlock('docs/maelstrom.md', 'go'))
  const args = [executable, 'replay', '1.1-line-of-5-s1001-min', '--file', 'main.go']
  const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
  expect(stdout).toContain('No failures in this run')
})

it.skipIf(!canRun('python3', '-c', 'match 1:\n  case 1: pass'))('the Python example passes', async () => {
  writeFileSync(join(folder, 'node.py'), readCodeBlock('docs/maelstrom.md', 'python'))
  const [task] = loadTrack(root).tasks
  const grader = await loadGrader(root, task as NonNullable<typeof task>)
  const runner = new RealTimeRunner({ program: 'python3', args: ['node.py'], cwd: folder }, realTime)
  const runs = await runner.run([buildScenarioPlan(grader, 'one-node', 1001)], { isGraded: true })
  expect(runs.map(({ trace }) => [trace.end.kind, findFailedChecks(grader, new Run(trace))])).toEqual([
    ['finished', []],
  ])
})
