import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { ContentError } from '../../../lib/course/track/content-error.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { requireTask } from '../../../lib/course/track/resolve-task.ts'

/** Matches a ContentError by regexes for a part of its problem, and for the end of its location. */
export function contentError(problem: string, location: string) {
  const message = new RegExp(`${location}: .*${problem}`)
  return expect.toSatisfy((error) => error instanceof ContentError && message.test(error.message))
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

type TaskFixture = { title?: string; text?: string; level?: string; builds?: string[] }

/** The README and the settings of a task. `folder` is like "1-rumors/2-second-hand". */
export function buildTaskFiles(
  folder: string,
  { title = 'T', text = 'Text.', ...settings }: TaskFixture = {},
) {
  const number = folder.split('/').map((name) => Number.parseInt(name, 10))
  return {
    [`exercises/${folder}/README.md`]: `# ${number.join('.')} ${title}\n\n${text}\n`,
    [`exercises/${folder}/grader/task.json`]: JSON.stringify({ level: 'beginner', ...settings }),
  }
}

/** A small track: two subtracks, three tasks. */
export const exercises = {
  'exercises/1-rumors/README.md': '# 1. Rumors\n\nText.\n',
  ...buildTaskFiles('1-rumors/1-first-word', {
    title: 'Say the First Word',
    text: 'Say it.',
    level: 'beginner',
  }),
  'exercises/1-rumors/1-first-word/hints.md':
    '## Start\n\n### Nudge\n\nFirst hint.\n\n## Replies: answers, reads\n\n### Code\n\nSecond hint.\n',
  'exercises/1-rumors/1-first-word/stub.ts': 'export default function () {}\n',
  ...buildTaskFiles('1-rumors/2-second-hand', {
    title: 'Pass It On',
    text: 'Text.',
    level: 'intermediate',
    builds: ['1.1'],
  }),
  'exercises/1-rumors/2-second-hand/hints.md': '## Start\n\n### Nudge\n\nText.\n',
  'exercises/1-rumors/2-second-hand/stub.ts': 'export default function () {}\n',
  'exercises/2-trees/README.md': '# 2. Trees\n\nText.\n',
  ...buildTaskFiles('2-trees/1-tree-house', {
    title: 'Live in a Tree',
    text: 'Climb.\n\nThen stay.',
    level: 'advanced',
    builds: ['1.1', '1.2'],
  }),
  'exercises/2-trees/1-tree-house/hints.md': '## Start\n\n### Nudge\n\nUp.\n',
  'exercises/2-trees/1-tree-house/stub.ts': 'export default function () {}\n',
  'exercises/study/concepts.md': 'Not a task.\n',
}

/** Loads a task of the small track, after replacing or adding `files`. */
export function loadFixtureTask(number: string, files: { [path: string]: string } = {}) {
  const root = createTempFolder({ ...exercises, ...files })
  return requireTask(loadTrack(root), number, root)
}
