import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadTrack } from '../../lib/course/track/load.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { createWorkspace } from '../../lib/course/workspace/create.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { fastest, print } from './measure.ts'

/** Milliseconds that a Node takes which does nothing: the measure of all whole commands. */
export function bareNode(): Promise<number> {
  return fastest(9, () => command(['-e', '0']))
}

/** Whole commands, each in a process of its own, beside a Node that does nothing. */
export async function benchCommands(root: string): Promise<void> {
  const workbench = path.join(root, 'dist/workbench.js')
  const bare = await bareNode()
  print('node -e 0', `${bare.toFixed(0)} ms`)
  const say = (name: string, ms: number) =>
    print(name, `${ms.toFixed(0)} ms`, `${(ms / bare).toFixed(1)} × node -e 0`)
  for (const args of [['--version'], ['list']])
    say(`workbench ${args}`, await fastest(9, () => command([workbench, ...args])))
  const { tasks } = loadTrack(root)
  const times = new Map<string, number>()
  for (const task of tasks) {
    const args = [workbench, 'grade', task.number, '--file', solutionFile(task)]
    times.set(task.number, await fastest(3, () => command(args)))
  }
  const [slowest = '', most = 0] = [...times].toSorted(([, one], [, other]) => other - one)[0] ?? []
  say('grade 1.1, the solution', times.get('1.1') ?? Number.NaN)
  say(`grade ${slowest}, the slowest solution`, most)
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const workspace = createWorkspace(folder, loadTrack(root), {
    types: path.join(root, 'dist/types/gossip-workbench.d.ts'),
  })
  for (const task of tasks) copyFileSync(solutionFile(task), taskFilePath(workspace, task))
  const all = await fastest(3, () => command([workbench, 'grade', '--all'], folder))
  say(`grade --all, ${tasks.length} solutions`, all)
  rmSync(folder, { recursive: true })
}

export function command(args: string[], cwd?: string): void {
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
  if (status !== 0) throw new Error(`node ${args.join(' ')} ended with ${status}: ${stderr}`)
}
