import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { spawn } from '@lydell/node-pty'
import { describe, expect, it } from 'vitest'
import { type Size, startInTerminal } from '../ui/terminal/harness/terminal.ts'
import { runWorkbench } from './in-process.ts'
import {
  collapseWhitespace,
  createCleanEnv,
  createDirWithWorkspace,
  createTempDir,
  escapeSequence,
  executable,
  learnerProgramPath,
  solutionPath,
} from './workbench.ts'

type InTerminal = { code: number; text: string }

/** Runs a command in a real terminal. `onText` is told all that was shown so far, and may type. */
function inTerminal(
  args: string[],
  given: {
    cwd?: string
    env?: NodeJS.ProcessEnv
    onText?: (text: string, type: (keys: string) => void) => void
  },
): Promise<InTerminal> {
  const { cwd = createTempDir(), env = {}, onText = () => {} } = given
  const terminal = spawn(process.execPath, [executable, ...args], {
    ...{ cwd, cols: 100, rows: 30, name: env.TERM ?? 'xterm-256color' },
    env: { ...createCleanEnv(), ...env } as { [name: string]: string },
  })
  let text = ''
  terminal.onData((data) => {
    text += data
    onText(text, (keys) => terminal.write(keys))
  })
  return new Promise((resolve) => terminal.onExit(({ exitCode }) => resolve({ code: exitCode, text })))
}

/** Grades a program that keeps all to itself: what was shown before the report, and the screen at the end. */
async function gradeWrongly(size: Size): Promise<{ before: string; screen: string[] }> {
  const args = [executable, 'grade', '1.1', '--file', solutionPath('mistakes/never-forwards.ts')]
  const terminal = startInTerminal(process.execPath, args, size, createCleanEnv())
  expect(await terminal.exited).toMatchObject({ exitCode: 1 })
  const [before = ''] = stripVTControlCharacters(terminal.output()).split('1.1 Not yet')
  return { before, screen: terminal.screen() }
}

describe.concurrent('in a terminal', () => {
  it('a list is coloured, and fills the width, whatever COLUMNS says', async () => {
    const { code, text } = await inTerminal(['list'], { env: { COLUMNS: '40' } })
    expect(code).toBe(0)
    expect(text).toMatch(escapeSequence)
    expect(text).toMatch(/Anti-Entropy with Digest Comparison +advanced/)
  })

  it.each([
    ['NO_COLOR is set', { NO_COLOR: '1' }, []],
    ['the terminal is dumb', { TERM: 'dumb' }, []],
    ['--no-color is given', {}, ['--no-color']],
  ])('nothing is coloured when %s', async (_, env, flags) => {
    for (const args of [['list'], ['show', '1.1']]) {
      expect((await inTerminal([...args, ...flags], { env })).text).not.toMatch(escapeSequence)
    }
  })

  it('a grading shows how far it is, and Ctrl-C ends it with 130', async () => {
    const folder = createTempDir({ 'stuck.ts': 'export default function () {\n  while (true) {}\n}\n' })
    let typed = false
    const { code, text } = await inTerminal(['grade', '1.1', '--file', join(folder, 'stuck.ts')], {
      onText(shown, type) {
        if (typed || !/\d+ runs to do/.test(shown)) return
        typed = true
        type('\u0003')
      },
    })
    expect(code).toBe(130)
    expect(text).toContain('Interrupted.')
  })

  it('a grading tells and draws the first failure at once, and then the report in its place', async () => {
    const { before, screen } = await gradeWrongly({ columns: 80, rows: 80 })
    expect(collapseWhitespace(before)).toMatch(
      /✗ Every value reaches every node \d+ was acknowledged by n1 .* do not know it\. Network: .* c\* n1 .* broadcast \d+; n1 learns \d+ .* \d+ of \d+ runs done/,
    )
    expect(before).toMatch(/Making it smaller: 5 → 2 nodes, 8 → 1 request/)
    expect(screen[0]).toMatch(/^✗ 1\.1 Not yet: 1 of \d+ checks failed\./)
  })

  it('a grading draws no failure that would not fit, for it could not be taken back', async () => {
    const { before } = await gradeWrongly({ columns: 80, rows: 16 })
    expect(before).toContain('Every value reaches every node')
    expect(before).not.toContain('Network:')
  })

  it('a grading asked for JSON counts its runs and tells no failure before', async () => {
    const { text } = await inTerminal(
      ['grade', '1.1', '--json', '--file', solutionPath('mistakes/never-forwards.ts')],
      {},
    )
    const [before = ''] = text.split('"version"')
    expect(before).toMatch(/(\d+) of \1 runs done/)
    expect(before).not.toContain('Every value')
  })

  it('workbench alone opens the screens, and q leaves them', async () => {
    let typed = false
    const { code, text } = await inTerminal([], {
      onText(shown, type) {
        if (typed || !/q quit/.test(shown)) return
        typed = true
        type('q')
      },
    })
    expect(code).toBe(0)
    expect(text).toContain('Made a workspace for your programs')
    expect(text).toContain('\u001b[?1049h')
    expect(text.lastIndexOf('\u001b[?1049l')).toBeGreaterThan(text.lastIndexOf('\u001b[?1049h'))
  })

  it('the screens show what is graded in another terminal, and at the end what is still true', async () => {
    const cwd = await createDirWithWorkspace()
    const grade = () => runWorkbench(['grade', '1.1'], { cwd })
    copyFileSync(solutionPath('solution.ts'), join(cwd, learnerProgramPath))
    const size = { columns: 80, rows: 24 }
    const terminal = startInTerminal(process.execPath, [executable], size, createCleanEnv(), cwd)
    await terminal.shows(/0 of \d+ passed/)
    await grade()
    await terminal.shows(/1 of \d+ passed/)
    terminal.press('\r')
    await terminal.shows('basic-broadcast.ts')
    terminal.press('g')
    await terminal.shows(/✓ passed/)
    copyFileSync(solutionPath('mistakes/never-forwards.ts'), join(cwd, learnerProgramPath))
    terminal.press('q')
    await terminal.exited
    expect(terminal.screen().join('\n')).toMatch(
      /^✓ 1\.1 Passed: .*\nYour program has changed since\. Grade it again: npx workbench grade 1\.1$/m,
    )
  })

  it('l in the list runs the race of lww-demo and shows its steps', async () => {
    const steps = [
      { after: /l lost write/, keys: 'l' },
      { after: /will write "cart"/, keys: '\u001b[F' },
      { after: /one was lost: a2|a2 .*LOST/, keys: 'q' },
    ]
    const { code, text } = await inTerminal([], {
      onText(shown, type) {
        if (steps[0]?.after.test(shown)) type(steps.shift()?.keys ?? '')
      },
    })
    expect({ code, left: steps }).toEqual({ code: 0, left: [] })
    expect(text).toMatch(/n2's clock 500 ms ahead/)
  })

  it('practice asks, answers when Enter is pressed, and ends with q', async () => {
    const steps = [
      { after: /Enter shows our answer/, keys: '\r' },
      { after: /Model answer[\s\S]*Enter for the next question/, keys: 'q\r' },
    ]
    const { code, text } = await inTerminal(['interview', '--practice', '--task', '1.1'], {
      onText(shown, type) {
        const [next] = steps
        if (next === undefined || !next.after.test(shown)) return
        steps.shift()
        type(next.keys)
      },
    })
    expect(code).toBe(0)
    expect(text.indexOf('Model answer')).toBeGreaterThan(text.indexOf('Enter shows our answer'))
    expect(text).toMatch(/1 of \d questions practised\./)
  })

  it('start opens no screens where CI is set', async () => {
    const { code, text } = await inTerminal(['start'], { env: { CI: 'true' } })
    expect(code).toBe(0)
    expect(text).not.toContain('\u001b[?1049h')
    expect(text).toContain('Your programs are in')
  })
})
