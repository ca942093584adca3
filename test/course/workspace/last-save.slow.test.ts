import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { isWindows } from '../../support/platform.ts'
import { addClone, createMachine, echoFile, git, renderEcho } from './clone-fixture.ts'

const steps = [
  'start',
  'save',
  'grade',
  'clean',
  'stash',
  'new clone',
  'move clone',
  'copy parent',
  'move parent',
] as const
type Step = (typeof steps)[number]

/** Follows a learner, who always saves through the clone that they are in. */
async function createLearner() {
  const { root, run, ...machine } = createMachine()
  let { clone, beside: workspace } = machine
  let count = 0
  let save = { file: '', reply: '' }
  const createPath = () => join(root, `folder-${++count}`)

  function followParent(from: string, to: string) {
    const follow = (path: string) => (path.startsWith(`${from}/`) ? to + path.slice(from.length) : path)
    clone = follow(clone)
    workspace = follow(workspace)
    save.file = follow(save.file)
  }

  const actions: Record<Step, () => unknown> = {
    start: () => run(['start'], clone),
    save() {
      // Like an editor, this creates the folders that are missing.
      const file = join(clone, 'gossip-workspace', echoFile)
      const reply = `save-${++count}-end`
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, renderEcho(reply))
      save = { file: realpathSync(file), reply }
    },
    grade: () => run(['grade', '0.1'], clone),
    clean: () => !isSavedInClone() && git(clone, 'clean', '-fdx'),
    stash() {
      writeFileSync(join(clone, 'docs/learning.md'), `${++count}`)
      git(clone, 'stash', '--include-untracked')
    },
    'new clone'() {
      if (isSavedInClone()) return
      rmSync(clone, { recursive: true })
      addClone(clone)
    },
    'move clone'() {
      const to = join(createPath(), 'clone')
      mkdirSync(dirname(to))
      renameSync(clone, to)
      followParent(clone, to)
      clone = to
    },
    'copy parent'() {
      const to = createPath()
      cpSync(dirname(clone), to, { recursive: true, verbatimSymlinks: true })
      followParent(dirname(clone), to)
    },
    'move parent'() {
      const to = createPath()
      renameSync(dirname(clone), to)
      followParent(dirname(clone), to)
    },
  }

  /** After a save that replaced the link, every command warns the learner, who then deletes nothing. */
  const isSavedInClone = () => save.file.startsWith(`${clone}/`)

  async function check() {
    expect(readFileSync(save.file, 'utf8')).toBe(renderEcho(save.reply))
    expect(existsSync(workspace)).toBe(true)
    const { code, stdout, stderr } = await run(['grade'], clone)
    if (isSavedInClone())
      expect({ code, stderr }).toEqual({ code: 3, stderr: expect.stringContaining(workspace) })
    else expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringContaining(save.reply) })
  }

  await actions.start()
  actions.save()
  return { actions, check }
}

it.skipIf(isWindows)('a bare grade uses the last save, or stops and names the workspace', async () => {
  const sequences = fc.array(fc.constantFrom(...steps), { minLength: 6, maxLength: 6 })
  const property = fc.asyncProperty(sequences, async (sequence) => {
    const { actions, check } = await createLearner()
    for (const step of sequence) {
      await actions[step]()
      await check()
    }
  })
  await fc.assert(property, { numRuns: Number(process.env.WORKSPACE_RUNS ?? 12) })
})
