import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { requireTask } from '../../../lib/course/track/resolve-task.ts'

/** Matches a ContentError by its reason and a regex for the end of its location. */
export function contentError(reason: string, location: string) {
  return expect.objectContaining({ reason, location: expect.stringMatching(`${location}$`) })
}

/** The folder is deleted when the test finishes. */
export function createTempFolder(files: { [path: string]: string } = {}): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'gossip-workbench-')))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  addFiles(folder, files)
  return folder
}

export function addFiles(folder: string, files: { [path: string]: string }): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

/** A small track: two subtracks, three tasks. */
export const exercises = {
  'exercises/1-rumors/subtrack.md': '---\ntitle: Rumors\n---\n\nText.\n',
  'exercises/1-rumors/1-first-word/task.md':
    '---\ntitle: Say the First Word\nlevel: beginner\n---\n\nSay it.\n',
  'exercises/1-rumors/1-first-word/hints.md':
    '## Start\n\n### Nudge\n\nFirst hint.\n\n## Replies: answers, reads\n\n### Code\n\nSecond hint.\n',
  'exercises/1-rumors/1-first-word/stub.ts': 'export default function () {}\n',
  'exercises/1-rumors/2-second-hand/task.md':
    '---\ntitle: Pass It On\nlevel: intermediate\nbuilds: 1.1\n---\n\nText.\n',
  'exercises/1-rumors/2-second-hand/hints.md': '## Start\n\n### Nudge\n\nText.\n',
  'exercises/1-rumors/2-second-hand/stub.ts': 'export default function () {}\n',
  'exercises/2-trees/subtrack.md': '---\ntitle: Trees\n---\n\nText.\n',
  'exercises/2-trees/1-tree-house/task.md':
    '---\ntitle: Live in a Tree\nlevel: advanced\nbuilds: 1.1, 1.2\n---\n\nClimb.\n\nThen stay.\n',
  'exercises/2-trees/1-tree-house/hints.md': '## Start\n\n### Nudge\n\nUp.\n',
  'exercises/2-trees/1-tree-house/stub.ts': 'export default function () {}\n',
  'exercises/study/concepts.md': 'Not a task.\n',
}

/** Loads a task of the small track, after replacing or adding `files`. */
export function loadFixtureTask(number: string, files: { [path: string]: string } = {}) {
  const root = createTempFolder({ ...exercises, ...files })
  return requireTask(loadTrack(root), number, root)
}
