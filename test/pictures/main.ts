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
  const recorder = createRecorder(terminal)
  await recordLargeCluster(recorder)
  await recordDemo(recorder)
  await captureTable()
  await captureOtherScreens()
} finally {
  terminal.press(keys.ctrlC)
  await terminal.exited
  rmSync(folder, { recursive: true })
}

type Recorder = ReturnType<typeof createRecorder>

async function recordLargeCluster({ setCaption, play }: Recorder): Promise<void> {
  saveProgram('solution.ts', '2-gossip-protocol/5-tuning')
  terminal.press('/2.5')
  await terminal.waitForText('1 task found')
  terminal.press(keys.esc)
  await terminal.waitForText(/2\.4 .*▸\W+2\.5 /s)
  terminal.press(keys.enter)
  await terminal.waitForText('[Goal]')
  terminal.press('g')
  // The large runs come last, so grading may end before the live table gets to them.
  await terminal.waitForText('Still breaks')
  terminal.press(keys.tab, ':start\r', ' ')
  await terminal.waitForText(/(n21|21 22).*space pause/s)
  setCaption('Your program is graded on a simulated cluster. Here, values spread across 25 nodes')
  await play(5000, 'space play')
  terminal.press(keys.esc)
  await terminal.waitForText('enter result')
  await returnToTrack()
}

async function recordDemo({ frames, setCaption, hold, play }: Recorder): Promise<void> {
  setCaption('Pick a task')
  terminal.press('/1.5')
  await terminal.waitForText('1 task found')
  // Clearing the search keeps the selection.
  terminal.press(keys.esc)
  await hold(1500, /1\.4 .*▸\W+1\.5 /s)
  terminal.press(keys.enter)
  setCaption('See an earlier design fall short')
  await hold(3000, 'our solution to')
  terminal.press(keys.tab)
  setCaption('Learn the idea that fixes it')
  await hold(3000, '[Idea]')
  terminal.press(keys.tab)
  setCaption('Write your program, and save it')
  await hold(2000, '[Goal]')
  saveProgram('mistakes/fire-and-forget.ts')
  await play(1750, 'Likely cause')
  setCaption('Here, the report shows a likely cause')
  await hold(4500, 'Likely cause')
  await saveScreenshot('failure', 'Likely cause')

  // Leaving the shrunk run and coming back selects the original, which has a larger table.
  terminal.press(':next run\r:previous run\r', keys.tab, ':start\r', ' ')
  await terminal.waitForText(/\[Table\].*space pause/s)
  setCaption('Watch the values spread. The partition drops some, and this program never retries')
  await play(4500, 'space play')
  await hold(750, 'space play')

  setCaption('Add anti-entropy, and save again')
  await hold(1500, 'space play')
  saveProgram('solution.ts')
  await play(2000, 'Still breaks')
  setCaption('A pass shows what your program did, in its own numbers')
  await hold(4500, 'Still breaks')
  terminal.press(keys.tab, ' ')
  await terminal.waitForText('space pause')
  setCaption('Now every value arrives after the partition heals')
  await play(5000, 'space play')
  await hold(2500, 'space play')

  const title = 'Gossip Workbench grades a buggy program, explains the failure, and passes the fix'
  writeFileSync(
    path.join(outDir, 'demo.svg'),
    renderAnimation(title, { ...size, rows: size.rows + 1 }, frames),
  )
}

/** Pauses the passing run during the partition. */
async function captureTable(): Promise<void> {
  terminal.press(':start\r', keys.right.repeat(20))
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

function saveProgram(program: string, task = demoTask): void {
  copyFileSync(
    path.join(root, 'solutions', task, program),
    path.join(folder, 'gossip-workspace', `${task}.ts`),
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
