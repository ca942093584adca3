import { copyFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { createCleanEnv, createTempDir, executable } from '../cli/workbench.ts'
import { atEverySize } from '../ui/terminal/harness/sizes.ts'
import { endAll, startInTerminal, type Terminal } from '../ui/terminal/harness/terminal.ts'

/** Somebody learns in a real terminal, with real gradings. What needs none of those is tested in `test/ui/terminal`. */

afterAll(endAll)

/** The workbench, and an editor that saves the program that was `written` last. */
async function start(): Promise<{ terminal: Terminal; write(program: string): void }> {
  const folder = createTempDir()
  const next = path.join(folder, 'next.ts')
  const env = { ...createCleanEnv(), EDITOR: `cp ${next}`, VISUAL: '' }
  const terminal = startInTerminal(process.execPath, [executable], { columns: 80, rows: 24 }, env, folder)
  await terminal.shows(/0 of \d+ passed/)
  return { terminal, write: (program) => copyFileSync(solution(program), next) }
}

/** A program below `solutions/` by its task's number and its name, such as "1.1 mistakes/no-dedup". */
function solution(program: string): string {
  const [number = '', name] = program.split(' ')
  const inside = (folder: string, start: string | undefined) =>
    path.join(folder, readdirSync(folder).find((entry) => entry.startsWith(`${start}-`)) ?? '')
  const [part, task] = number.split('.')
  return path.join(inside(inside(path.join(findPackageRoot(), 'solutions'), part), task), `${name}.ts`)
}

const stories = [
  {
    ...{ task: '1.1', next: '1.2', mistake: 'never-forwards' },
    reason: /▸ \d 0\.10 s +n1 never sent \S+ to n2/,
    // The edge on which nothing was sent, and the same one with the value on its way.
    mended: /Before, at 100 ms[\s\S]*◆n1╌+∅╌+⊘n2[\s\S]*◆n1▸━+○n2/,
  },
  {
    ...{ task: '3.2', next: '3.3', mistake: 'fallback-stops-at-children' },
    reason: /▸ \d n\d did not send it to n\d/,
    mended: /Before, at [\s\S]*Now/,
  },
  {
    ...{ task: '4.4', next: '4.5', mistake: 'arrival-order-wins' },
    reason: /▸ \d n\d (showed "cart"|and n\d answered)/,
    mended: /Before, at [\s\S]*Now/,
  },
]

describe('in a terminal', () => {
  it.each(stories)(
    '$task is tried, understood, mended and passed',
    async ({ task, next, mistake, reason, mended }) => {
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
      // The run's name, or the check that it fails.
      const failure = (lines: string[]) => lines.filter((line) => /^[✓✗]/.test(line)).join()
      const first = failure(terminal.screen())
      terminal.press(']')
      await terminal.drawn(({ lines }) => failure(lines) !== first)
      terminal.press('[')
      await terminal.drawn(({ lines }) => failure(lines) === first)
      write(`${task} solution`)
      // Beside a result, saving is enough.
      terminal.press('e')
      await terminal.shows('✓ This run holds now.')
      await terminal.shows('✓ passed')
      await atEverySize(terminal, task, mended)
      terminal.press('n')
      await atEverySize(terminal, next)
      terminal.press('q')
      expect(await terminal.exited).toMatchObject({ exitCode: 0 })
    },
  )
})
