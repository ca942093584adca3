import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Task } from '../../lib/course/track/task.ts'
import { cachePath, getResultKey, type Workspace } from '../../lib/course/workspace/workspace.ts'
import { keys } from '../tui/harness/keys.ts'
import { startInTerminal } from '../tui/harness/terminal.ts'

const size = { columns: 120, rows: 40 }
const maxGradingMs = 30_000

export type BenchUi = Awaited<ReturnType<typeof startUi>>

/** Starts a built checkout's UI in a terminal, with a new workspace, and waits for its first screen. */
export async function startUi(root: string, args: string[] = [], firstText = 'Gossip Workbench') {
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const terminal = startInTerminal(
    process.execPath,
    [path.join(root, 'dist/workbench.js'), ...args],
    size,
    {},
    folder,
  )
  await terminal.waitForText(firstText)
  return {
    terminal,
    workspace: { folder: path.join(folder, 'gossip-workspace') },
    /** Call it on the track. */
    openTask: ({ number }: Task) => terminal.pressAndWait(`/${number}${keys.enter}`, 'Details'),
    async close() {
      terminal.press('q')
      await terminal.exited
      rmSync(folder, { recursive: true })
    },
  }
}

/** The saved result says when this save has been graded. The screen might still be about the one before. */
export async function saveAndWait(workspace: Workspace, task: Task, save: () => void): Promise<void> {
  const file = cachePath(workspace, 'runs', `${getResultKey(task.number)}.json`)
  const getSavedAt = () => statSync(file, { throwIfNoEntry: false })?.mtimeMs
  const before = getSavedAt()
  save()
  const deadline = performance.now() + maxGradingMs
  while (getSavedAt() === before) {
    if (performance.now() > deadline) throw new Error(`${task.number} wasn't graded.`)
    await sleep(100)
  }
}
