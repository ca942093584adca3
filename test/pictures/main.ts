import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { startInTerminal } from '../ui/terminal/harness/terminal.ts'
import { renderSvg } from './svg.ts'

// Walks through the main screens and saves a screenshot of each to docs/pictures/.

const root = findPackageRoot()
const outDir = path.join(root, 'docs', 'pictures')
mkdirSync(outDir, { recursive: true })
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
// A taller window would show the grading time, which varies between runs.
await saveScreenshot('spread', { columns: 100, rows: 21 }, '14 of 25 know')

terminal.press('n')
await grade('1.2', '1-naive-broadcast/2-tree-topology/solution.ts', '✓ passed')
await backToTasks()

terminal.press(down, down, down, enter)
await grade('1.5', '1-naive-broadcast/5-partition-healing/mistakes/fire-and-forget.ts', '✗ 1 check failed')
terminal.press(']', ']')
await saveScreenshot('partition', { columns: 100, rows: 24 }, 'grid-in-two')
await backToTasks()
await saveScreenshot('tasks', { columns: 100, rows: 30 }, 'Gossip Workbench')
terminal.press('f')
await saveScreenshot('fanout', { columns: 100, rows: 28 }, 'informed everybody')
terminal.press(esc)
await terminal.shows('Gossip Workbench')
terminal.press('l')
await terminal.shows('step 1 of 13')
terminal.press(right.repeat(7))
await saveScreenshot('lost-write', { columns: 100, rows: 28 }, 'a2 dropped')
terminal.press(esc)
await terminal.shows('Gossip Workbench')

terminal.press('/4.1', enter)
await grade('4.1', '4-epidemic-crdts/1-gset/mistakes/tells-once.ts', '✗ 1 check failed')
await saveScreenshot('set', { columns: 120, rows: 32 }, 'Mistake')
terminal.press('q')
await terminal.exited
rmSync(folder, { recursive: true })

/** Copies a program from solutions/ into the workspace and grades it. The task must be open. */
async function grade(number: string, program: string, verdict: string): Promise<void> {
  await terminal.shows(new RegExp(`^${number} [^]*g grade`))
  const taskFile = path.join(folder, 'gossip-workspace', `${program.split('/').slice(0, 2).join('/')}.ts`)
  copyFileSync(path.join(root, 'solutions', program), taskFile)
  terminal.press('g')
  await terminal.shows(verdict)
}

async function backToTasks(): Promise<void> {
  terminal.press(esc)
  await terminal.shows('g grade')
  terminal.press(esc)
  await terminal.shows('Gossip Workbench')
}

async function saveScreenshot(
  name: string,
  size: { columns: number; rows: number },
  text: string,
): Promise<void> {
  await terminal.shows(text)
  terminal.resize(size)
  await terminal.drawn(
    (frame) =>
      frame.size.rows === size.rows &&
      frame.lines[1] === '─'.repeat(size.columns) &&
      frame.lines.at(-2)?.endsWith('? all keys') === true,
  )
  writeFileSync(path.join(outDir, `${name}.svg`), renderSvg(terminal.emulator))
}
