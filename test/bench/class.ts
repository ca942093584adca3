import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { command } from './commands.ts'
import { fastest, print } from './measure.ts'
import { family, residentMb } from './proc.ts'

const learners = 200
const inLoop = 10

/** A class in which everybody solved 1.1, beside grading one after the other. */
export async function benchClass(root: string, solution: string): Promise<void> {
  const workbench = path.join(root, 'dist/workbench.js')
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const fileOf = (learner: number) => path.join(folder, 'submissions', `${learner}.ts`)
  mkdirSync(path.join(folder, 'submissions'))
  // No two are the same, so that nothing compiled for one serves the next.
  for (let learner = 0; learner < learners; learner++)
    writeFileSync(fileOf(learner), `${readFileSync(solution, 'utf8')}\nexport const learner = ${learner}\n`)
  const loop = await fastest(1, () => {
    for (let learner = 0; learner < inLoop; learner++)
      command([workbench, 'grade', '1.1', '--file', fileOf(learner)])
  })
  const memory: number[] = []
  const processes = new Set<number>()
  const whole = await fastest(1, async () => {
    const child = spawn(process.execPath, [workbench, 'class', 'submissions', '--task', '1.1'], {
      cwd: folder,
      stdio: 'ignore',
    })
    const sampling = setInterval(() => {
      const pids = family(child.pid as number)
      for (const pid of pids) processes.add(pid)
      memory.push(residentMb(pids))
    }, 250)
    const [code] = await once(child, 'exit')
    clearInterval(sampling)
    if (code !== 0) throw new Error(`workbench class ended with ${code}.`)
  })
  const [alone, together] = [(60_000 * inLoop) / loop, (60_000 * learners) / whole]
  print('grade 1.1 in a loop', `${alone.toFixed(0)} a minute`)
  print(
    `class, ${learners} submissions of 1.1`,
    `${together.toFixed(0)} a minute`,
    `${(together / alone).toFixed(1)} × the loop`,
  )
  const quarter = memory.length / 4
  const peaks = [0, 1, 2, 3].map((index) => Math.max(...memory.slice(index * quarter, (index + 1) * quarter)))
  print('class, peak memory in each quarter', `${peaks.join(' ')} MB`, `${processes.size} processes in all`)
  rmSync(folder, { recursive: true })
}
