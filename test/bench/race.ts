import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { median } from 'mathjs'
import { formatMs, formatTarget, print } from './measure.ts'

const pairs = 3
const commands = ['test -w broadcast --bin main.go', 'grade 1.1 --file main.go']

/** Prints the wall-clock time that --race adds for a node without races. It needs Go and a C compiler, and downloads a module. */
export function benchRace(root: string): void {
  const cwd = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const files = { 'go.mod': 'go.mod', 'go.sum': 'go.sum', 'main.go': '1.1-periodic-gossip.go' }
  for (const [name, source] of Object.entries(files))
    copyFileSync(path.join(root, 'test/grading/heavy', `${source}.txt`), path.join(cwd, name))
  const time = (command: string) => {
    const startedAt = performance.now()
    const args = [path.join(root, 'dist/workbench.js'), ...command.split(' '), '--json']
    const { stdout } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 28 })
    // A race or an error would end the run early.
    if (command.endsWith('--race') && !stdout.includes('"no-race"'))
      throw new Error(`${command} didn't finish its check.`)
    return performance.now() - startedAt
  }
  try {
    for (const command of commands) {
      // Fills the build cache.
      time(`${command} --race`)
      const addedMs = median(Array.from({ length: pairs }, () => time(`${command} --race`) - time(command)))
      print(`${command}: added by --race`, formatMs(addedMs), formatTarget(addedMs <= 5000, '5 s'))
    }
  } finally {
    rmSync(cwd, { recursive: true })
  }
}
