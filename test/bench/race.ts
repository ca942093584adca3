import { spawnSync } from 'node:child_process'
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { median } from 'mathjs'
import { formatMs, formatTarget, print } from './measure.ts'

const pairs = 3
const commands = ['test -w broadcast --bin main.go', 'grade 1.1 --file main.go']

/** Prints the wall-clock time that --race adds for the Go node in the docs. It needs Go and a C compiler. */
export function benchRace(root: string): void {
  using temp = mkdtempDisposableSync(path.join(tmpdir(), 'bench-'))
  const guide = readFileSync(path.join(root, 'docs/maelstrom.md'), 'utf8')
  writeFileSync(path.join(temp.path, 'main.go'), /^```go\n(.*?)^```/ms.exec(guide)?.[1] ?? '')
  const time = (command: string) => {
    const startedAt = performance.now()
    const args = [path.join(root, 'dist/workbench.js'), ...command.split(' '), '--json']
    const { stdout } = spawnSync(process.execPath, args, {
      cwd: temp.path,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    })
    // A race or an error would end the run early.
    if (command.endsWith('--race') && !stdout.includes('"no-race"'))
      throw new Error(`${command} didn't finish its check.`)
    return performance.now() - startedAt
  }
  for (const command of commands) {
    // Fills the build cache.
    time(`${command} --race`)
    const addedMs = median(Array.from({ length: pairs }, () => time(`${command} --race`) - time(command)))
    print(`${command}: added by --race`, formatMs(addedMs), formatTarget(addedMs <= 5000, '5 s'))
  }
}
