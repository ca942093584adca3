import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadTrack } from '../../lib/course/track/load.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { createWorkspace } from '../../lib/course/workspace/create.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { bestWallTime, print } from './measure.ts'

/** Node's startup time in milliseconds, the baseline for command timings. */
export function timeNodeStartup(): Promise<number> {
  return bestWallTime(9, () => runNode(['-e', '0']))
}

export async function benchCommands(root: string): Promise<void> {
  const workbench = path.join(root, 'dist/workbench.js')
  const baselineMs = await timeNodeStartup()
  print('node -e 0', `${baselineMs.toFixed(0)} ms`)
  const report = (name: string, ms: number) =>
    print(name, `${ms.toFixed(0)} ms`, `${(ms / baselineMs).toFixed(1)} × node -e 0`)
  for (const args of [['--version'], ['list']])
    report(`workbench ${args}`, await bestWallTime(9, () => runNode([workbench, ...args])))
  const { tasks } = loadTrack(root)
  const times = new Map<string, number>()
  for (const task of tasks) {
    const args = [workbench, 'grade', task.number, '--file', solutionFile(task)]
    times.set(task.number, await bestWallTime(3, () => runNode(args)))
  }
  const [slowest = '', slowestMs = 0] = [...times].toSorted(([, a], [, b]) => b - a)[0] ?? []
  report('grade 1.1, the solution', times.get('1.1') ?? Number.NaN)
  report(`grade ${slowest}, the slowest solution`, slowestMs)
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const workspace = createWorkspace(folder, loadTrack(root), {
    types: path.join(root, 'dist/types/gossip-workbench.d.ts'),
  })
  for (const task of tasks) copyFileSync(solutionFile(task), taskFilePath(workspace, task))
  const totalMs = await bestWallTime(3, () => runNode([workbench, 'grade', '--all'], folder))
  report(`grade --all, ${tasks.length} solutions`, totalMs)
  rmSync(folder, { recursive: true })
}

export function runNode(args: string[], cwd?: string): void {
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
  if (status !== 0) throw new Error(`node ${args.join(' ')} exited with code ${status}: ${stderr}`)
}
