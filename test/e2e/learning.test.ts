import { copyFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { createCleanEnv, createTempDir, executable } from '../cli/workbench.ts'
import { atEverySize } from '../ui/terminal/harness/sizes.ts'
import { endAll, startInTerminal, type Terminal } from '../ui/terminal/harness/terminal.ts'

// A learner's workflow with a real terminal and real grading. Faster UI tests are in test/ui/terminal.

afterAll(endAll)

/** Starts the workbench with a fake editor that saves the program last passed to `write`. */
async function start(): Promise<{ terminal: Terminal; write(program: string): void }> {
  const folder = createTempDir()
  const next = path.join(folder, 'next.ts')
  const env = { ...createCleanEnv(), EDITOR: `cp ${next}`, VISUAL: '' }
  const terminal = startInTerminal(process.execPath, [executable], { columns: 80, rows: 24 }, env, folder)
  await terminal.shows(/0 of \d+ passed/)
  return { terminal, write: (program) => copyFileSync(resolveProgram(program), next) }
}

/** Resolves a name such as "1.1 mistakes/no-dedup" to a path in solutions/. */
function resolveProgram(program: string): string {
  const [number = '', name] = program.split(' ')
  const findSubfolder = (folder: string, prefix: string | undefined) =>
    path.join(folder, readdirSync(folder).find((entry) => entry.startsWith(`${prefix}-`)) ?? '')
  const [part, task] = number.split('.')
  return path.join(
    findSubfolder(findSubfolder(path.join(findPackageRoot(), 'solutions'), part), task),
    `${name}.ts`,
  )
}

const cases = [
  {
    task: '1.1',
    next: '1.2',
    mistake: 'never-forwards',
    reason: /▸ \d 0\.10 s +n1 never sent \S+ to n2/,
    // The same link before the fix (nothing sent) and after it (value in flight).
    afterFix: /Before, at 100 ms[\s\S]*◆n1╌+∅╌+⊘n2[\s\S]*◆n1▸━+○n2/,
  },
  {
    task: '3.2',
    next: '3.3',
    mistake: 'fallback-stops-at-children',
    reason: /▸ \d n\d did not send it to n\d/,
    afterFix: /Before, at [\s\S]*Now/,
  },
  {
    task: '4.4',
    next: '4.5',
    mistake: 'arrival-order-wins',
    reason: /▸ \d n\d (showed "cart"|and n\d answered)/,
    afterFix: /Before, at [\s\S]*Now/,
  },
]

describe('in a terminal', () => {
  it.each(cases)(
    'a learner fails $task, inspects the failure, fixes it and passes',
    async ({ task, next, mistake, reason, afterFix }) => {
      const { terminal, write } = await start()
      terminal.press('/', task, '\r')
      await atEverySize(terminal, task, /g grade/)
      write(`${task} mistakes/${mistake}`)
      terminal.press('e')
      await terminal.shows('Back from the editor')
      terminal.press('g')
      await terminal.shows(/▸ \d /)
      await terminal.shows(/✗ \d checks? failed/)
      terminal.press('1')
      await terminal.shows('▸ 1 ')
      terminal.press('b')
      await atEverySize(terminal, task, reason)
      // The status lines identify the selected run or failed check.
      const getStatus = (lines: string[]) => lines.filter((line) => /^[✓✗]/.test(line)).join()
      const first = getStatus(terminal.screen())
      terminal.press(']')
      await terminal.drawn(({ lines }) => getStatus(lines) !== first)
      terminal.press('[')
      await terminal.drawn(({ lines }) => getStatus(lines) === first)
      write(`${task} solution`)
      // On the result screen, saving triggers a regrade.
      terminal.press('e')
      await terminal.shows('✓ This run holds now.')
      await terminal.shows('✓ passed')
      await atEverySize(terminal, task, afterFix)
      terminal.press('n')
      await atEverySize(terminal, next)
      terminal.press('q')
      expect(await terminal.exited).toMatchObject({ exitCode: 0 })
    },
  )
})
