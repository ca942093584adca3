import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { keys } from '../tui/harness/keys.ts'
import { fitsWindow } from '../tui/harness/sizes.ts'
import { type Size, startInTerminal } from '../tui/harness/terminal.ts'
import { renderAnimation } from './animation.ts'
import { createRecorder, waitForStill } from './recorder.ts'
import { renderSvg } from './svg.ts'

// Drives the real UI, and saves a recording and screenshots to docs/pictures/.

const root = findPackageRoot()
const outDir = path.join(root, 'docs', 'pictures')
const folder = mkdtempSync(path.join(tmpdir(), 'gossip-workbench-pictures-'))
const demoTask = '1-naive-broadcast/5-partition-healing'
const size = { columns: 100, rows: 24 }
const terminal = startInTerminal(
  process.execPath,
  [path.join(root, 'dist', 'workbench.js')],
  size,
  {},
  folder,
)

try {
  mkdirSync(outDir, { recursive: true })
  await terminal.waitForText('Gossip Workbench')
  await recordDemo(createRecorder(terminal))
  await captureTable()
  await captureOtherScreens()
} finally {
  terminal.press(keys.ctrlC)
  await terminal.exited
  rmSync(folder, { recursive: true })
}

type Recorder = ReturnType<typeof createRecorder>

/** One lesson, from its problem to the pass. */
async function recordDemo({ frames, setCaption, hold, play }: Recorder): Promise<void> {
  setCaption('Pick a task')
  terminal.press('/1.5')
  await terminal.waitForText('1 task found')
  // Clearing the search keeps the selection.
  terminal.press(keys.esc)
  await hold(1500, /1\.4 .*▸\W+1\.5 /s)
  terminal.press(keys.enter)
  setCaption('See an earlier design fall short')
  await hold(4500, 'our solution to')
  await pressEnterUntil('[Idea]')
  setCaption('Learn the idea that fixes it')
  await hold(4000, '[Idea]')
  await pressEnterUntil('enter find out')
  setCaption('Predict what will happen')
  await hold(3500, 'Predict:')
  terminal.press(keys.enter)
  await terminal.waitForText('space pause')
  setCaption('Watch it work')
  await play(5000, 'space play')
  await hold(4000, 'space play')
  await pressEnterUntil('[Goal]')
  setCaption('Write your program, and save it')
  await hold(2000, '[Goal]')
  saveProgram('mistakes/fire-and-forget.ts')
  await play(1750, 'Likely cause')
  setCaption('If it fails, see why. This program never retries')
  await hold(4500, 'Likely cause')
  await saveScreenshot('failure', 'Likely cause')

  setCaption('Fix it, and save again')
  await hold(1500, 'Likely cause')
  saveProgram('solution.ts')
  await play(2000, 'Still breaks')
  setCaption('A pass shows what your program did, in its own numbers')
  await hold(4500, 'Still breaks')

  const title =
    'A lesson in Gossip Workbench: the problem, the idea, a prediction, a failed attempt and a pass'
  writeFileSync(
    path.join(outDir, 'demo.svg'),
    renderAnimation(title, { ...size, rows: size.rows + 1 }, frames),
  )
}

/** Pauses the passing run during the partition. */
async function captureTable(): Promise<void> {
  terminal.press(keys.tab, ':graded run\r', ':start\r', keys.right.repeat(20))
  await saveScreenshot('table', 'partitioned')
  terminal.press(keys.esc)
  await terminal.waitForText('enter result')
}

async function captureOtherScreens(): Promise<void> {
  await returnToTrack()
  await resize({ columns: 120, rows: 30 })
  await saveScreenshot('tasks', 'Gossip Workbench')
  await resize({ columns: 100, rows: 26 })
  terminal.press('f')
  await saveScreenshot('fanout', 'Fanout calculator')
  await returnToTrack()
  terminal.press('l')
  await terminal.waitForText('Step 1/')
  terminal.press(keys.right.repeat(7))
  await saveScreenshot('lost-write', 'milk lost')
  await returnToTrack()
  await resize({ columns: 100, rows: 16 })
  terminal.press('s')
  await terminal.waitForText('enter practice')
  terminal.press(keys.enter)
  await terminal.waitForText('Answer aloud')
  terminal.press(keys.enter, '1', '3')
  await saveScreenshot('practice', 'save 2 of 3')
}

/** Enter first shows the rest of a page, so a step of the course can take several. */
async function pressEnterUntil(text: string): Promise<void> {
  for (let presses = 0; presses < 5 && !terminal.screen().join().includes(text); presses++) {
    terminal.press(keys.enter)
    await waitForStill(terminal, 'esc back')
  }
  await terminal.waitForText(text)
}

function saveProgram(program: string): void {
  copyFileSync(
    path.join(root, 'solutions', demoTask, program),
    path.join(folder, 'gossip-workspace', `${demoTask}.ts`),
  )
}

async function returnToTrack(): Promise<void> {
  terminal.press(keys.esc)
  await terminal.waitForText('Gossip Workbench')
}

async function resize(next: Size): Promise<void> {
  terminal.resize(next)
  await terminal.waitForFrame((frame) => frame.size.rows === next.rows && fitsWindow(frame, /\w/))
}

async function saveScreenshot(name: string, text: string): Promise<void> {
  await waitForStill(terminal, text)
  writeFileSync(path.join(outDir, `${name}.svg`), renderSvg(terminal.emulator))
}
