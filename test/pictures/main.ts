import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { startInTerminal } from '../ui/terminal/harness/terminal.ts'
import { svgOf } from './svg.ts'

/** Goes through the main screens as a learner does, and puts a picture of each into docs/pictures/. */

const root = findPackageRoot()
const pictures = path.join(root, 'docs', 'pictures')
mkdirSync(pictures, { recursive: true })
const folder = mkdtempSync(path.join(tmpdir(), 'gossip-workbench-pictures-'))
const workbench = path.join(root, 'dist', 'workbench.js')
const terminal = startInTerminal(
  process.execPath,
  [workbench, 'start'],
  { columns: 100, rows: 30 },
  {},
  folder,
)
const [enter, esc] = ['\r', '\u001b']
const [down, right, home] = ['\u001b[B', '\u001b[C', '\u001b[H']

await terminal.shows('Gossip Workbench')
terminal.press(enter)
await grade('1.1', '1-naive-broadcast/1-basic-broadcast/solution.ts', '✓ passed')
terminal.press(home, right, right, right)
// Any higher, and it would also say how long the grading took, which is never the same.
await picture('spread', { columns: 100, rows: 21 }, '14 of 25 know')

terminal.press('n')
await grade('1.2', '1-naive-broadcast/2-tree-topology/solution.ts', '✓ passed')
await backToTasks()

terminal.press(down, down, down, enter)
await grade('1.5', '1-naive-broadcast/5-partition-healing/mistakes/fire-and-forget.ts', '✗ 1 check failed')
terminal.press(']', ']')
await picture('partition', { columns: 100, rows: 24 }, 'grid-in-two')
await backToTasks()
await picture('tasks', { columns: 100, rows: 30 }, 'Gossip Workbench')
terminal.press('f')
await picture('fanout', { columns: 100, rows: 28 }, 'informed everybody')
terminal.press(esc)
await terminal.shows('Gossip Workbench')
terminal.press('l')
await terminal.shows('step 1 of 13')
terminal.press(right.repeat(7))
await picture('lost-write', { columns: 100, rows: 28 }, 'a2 dropped')
terminal.press(esc)
await terminal.shows('Gossip Workbench')

terminal.press('/4.1', enter)
await grade('4.1', '4-epidemic-crdts/1-gset/mistakes/tells-once.ts', '✗ 1 check failed')
await picture('set', { columns: 120, rows: 32 }, 'Mistake')
terminal.press('q')
await terminal.exited
rmSync(folder, { recursive: true })

/** Grades one of our programs as the learner's, for the task that is open. */
async function grade(number: string, program: string, verdict: string): Promise<void> {
  await terminal.shows(new RegExp(`^${number} [^]*g grade`))
  const own = path.join(folder, 'gossip-workspace', `${program.split('/').slice(0, 2).join('/')}.ts`)
  copyFileSync(path.join(root, 'solutions', program), own)
  terminal.press('g')
  await terminal.shows(verdict)
}

async function backToTasks(): Promise<void> {
  terminal.press(esc)
  await terminal.shows('g grade')
  terminal.press(esc)
  await terminal.shows('Gossip Workbench')
}

async function picture(name: string, size: { columns: number; rows: number }, text: string): Promise<void> {
  await terminal.shows(text)
  terminal.resize(size)
  await terminal.drawn(
    (frame) =>
      frame.size.rows === size.rows &&
      frame.lines[1] === '─'.repeat(size.columns) &&
      frame.lines.at(-2)?.endsWith('? all keys') === true,
  )
  writeFileSync(path.join(pictures, `${name}.svg`), svgOf(terminal.emulator))
}
