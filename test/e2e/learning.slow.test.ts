import { copyFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { createCleanEnv, createTempDir, executable, programPath } from '../cli/workbench.ts'
import { expectAtEverySize, fitsWindow } from '../tui/harness/sizes.ts'
import { killAllTerminals, startInTerminal, type Terminal } from '../tui/harness/terminal.ts'

// A learner's workflow with a real terminal and real grading. Faster UI tests are in test/tui.

afterAll(killAllTerminals)

/** Starts the workbench with a fake editor that saves the program last passed to `write`. */
async function start(): Promise<{ terminal: Terminal; write(program: string): void }> {
  const folder = createTempDir()
  const next = path.join(folder, 'next.ts')
  const env = { ...createCleanEnv(), EDITOR: `cp ${next}`, VISUAL: '' }
  const terminal = startInTerminal(process.execPath, [executable], { columns: 80, rows: 24 }, env, folder)
  await terminal.waitForText(/0 of \d+ passed/)
  return { terminal, write: (program) => copyFileSync(program, next) }
}

const cases = [
  { task: '1.1', next: '1.2', mistake: 'never-forwards', reason: /100 ms +✗ n1 never sent \S+ to n2/ },
  {
    task: '3.2',
    next: '3.3',
    mistake: 'fallback-skips-nodes',
    // The mark is on the node's lifeline, which may be on either side of the sentence.
    reason: /✗ n\d (didn't send|never sent) .*to n\d|n\d (didn't send|never sent) .*to n\d.* ✗/,
  },
  { task: '4.4', next: '4.5', mistake: 'merge-drops-siblings', reason: /"cart" at n\d/ },
]

describe('in a terminal', () => {
  it.each(cases)(
    'a learner fails $task, inspects the failure, fixes it and passes',
    async ({ task, next, mistake, reason }) => {
      const { terminal, write } = await start()
      terminal.press('/', task, '\r')
      await expectAtEverySize(terminal, task, /\[Problem].*enter (more|idea)/s)
      write(programPath(task, `mistakes/${mistake}.ts`))
      terminal.press('e')
      // Returning from the editor grades the changed file.
      await terminal.waitForText(/✗ \d+ .*checks? failed/)
      await expectAtEverySize(terminal, task, /\[Why].*▸/s)
      terminal.press('\r')
      await expectAtEverySize(terminal, task, /event \d+ of \d+/)
      terminal.press('\x1b')
      await terminal.waitForText('[Why]')
      // The run's label and the check's name identify the selected failure.
      const getStatus = (lines: string[]) =>
        lines
          .join('\n')
          .match(/\[Why].*|^✗ .{20}/gm)
          ?.join()
      terminal.resize({ columns: 100, rows: 60 })
      await terminal.waitForFrame(
        (frame) => frame.size.rows === 60 && fitsWindow(frame, task) && reason.test(frame.lines.join('\n')),
      )
      const first = getStatus(terminal.frames.at(-1)?.lines ?? [])
      terminal.press(']')
      await terminal.waitForFrame(({ lines }) => getStatus(lines) !== first)
      write(programPath(task, 'solution.ts'))
      terminal.press('e')
      await terminal.waitForText('✓ passed')
      await expectAtEverySize(terminal, task, /✓ passed.*\[Debrief\]/s)
      terminal.resize({ columns: 160, rows: 40 })
      terminal.press(':rerun\r')
      await terminal.waitForText(/\[Table].*✓ The last failing run is fixed/s)
      terminal.press('n')
      await expectAtEverySize(terminal, next)
      terminal.press('q')
      expect(await terminal.exited).toMatchObject({ exitCode: 0 })
    },
  )
})
