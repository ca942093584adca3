import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { spawn } from '@lydell/node-pty'
import { describe, expect, it } from 'vitest'
import { onOutput, type Size, startInTerminal } from '../tui/harness/terminal.ts'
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

type TerminalOptions = {
  cwd?: string
  env?: NodeJS.ProcessEnv
  /** Keys to type, in order, each as soon as the output matches `after`. */
  inputs?: { after: RegExp; keys: string }[]
}

/** Runs a command in a pseudoterminal, and returns its exit code and raw output. */
async function runInTerminal(
  args: string[],
  { cwd = createTempDir(), env = {}, inputs = [] }: TerminalOptions = {},
) {
  const terminal = spawn(process.execPath, [executable, ...args], {
    cwd,
    cols: 100,
    rows: 30,
    encoding: null,
    name: env.TERM ?? 'xterm-256color',
    env: { ...createCleanEnv(), ...env } as { [name: string]: string },
  })
  const pending = [...inputs]
  let text = ''
  onOutput(terminal, (data) => {
    text += data
    if (pending[0]?.after.test(text)) terminal.write(pending.shift()?.keys ?? '')
  })
  const code = await new Promise((resolve) => terminal.onExit(({ exitCode }) => resolve(exitCode)))
  expect(pending).toEqual([])
  return { code, text }
}

/** Returns the progress output that preceded the report, and the final screen. */
async function gradeBuggyProgram(size: Size) {
  const args = [executable, 'grade', '1.1', '--file', solutionPath('mistakes/never-forwards.ts')]
  const terminal = startInTerminal(process.execPath, args, size, createCleanEnv())
  expect(await terminal.exited).toMatchObject({ exitCode: 1 })
  const [before = ''] = stripVTControlCharacters(terminal.output()).split('✗ 1.1 ')
  return { before, output: terminal.output(), screen: terminal.screen() }
}

describe.concurrent('in a terminal', () => {
  it('list uses color and the terminal width, ignoring COLUMNS', async () => {
    const { code, text } = await runInTerminal(['list'], { env: { COLUMNS: '40' } })
    expect(code).toBe(0)
    expect(text).toMatch(escapeSequence)
    expect(text).toMatch(/Anti-Entropy with Digest Comparison +advanced/)
  })

  it.each([
    ['NO_COLOR is set', { NO_COLOR: '1' }, []],
    ['the terminal is dumb', { TERM: 'dumb' }, []],
    ['--no-color is given', {}, ['--no-color']],
  ])('color is off when %s', async (_, env, flags) => {
    for (const args of [['list'], ['show', '1.1']]) {
      expect((await runInTerminal([...args, ...flags], { env })).text).not.toMatch(escapeSequence)
    }
  })

  it('grade shows progress and exits with 130 on Ctrl-C', async () => {
    const folder = createTempDir({ 'stuck.ts': 'export default function () {\n  while (true) {}\n}\n' })
    const { code, text } = await runInTerminal(['grade', '1.1', '--file', join(folder, 'stuck.ts')], {
      inputs: [{ after: /\d+ runs/, keys: '\u0003' }],
    })
    expect(code).toBe(130)
    expect(text).toContain('Interrupted.')
  })

  it('grade shows the first failure and its table, then replaces them with the report', async () => {
    const { before, screen } = await gradeBuggyProgram({ columns: 80, rows: 80 })
    expect(collapseWhitespace(before)).toMatch(/✗ Every value reaches every node .+ node .+ n1 .+ reach /)
    expect(before).toContain('Verdict: failed. Shrinking: ')
    expect(screen[0]).toMatch(/^✗ 1\.1 /)
  })

  it('grade fits its progress in a short window without clearing the screen', async () => {
    const { before, output } = await gradeBuggyProgram({ columns: 40, rows: 12 })
    expect(before).toContain('Every value reaches every node')
    expect(output).not.toContain('\u001b[2J')
  })

  it('grade --json shows progress but no preview', async () => {
    const file = solutionPath('mistakes/never-forwards.ts')
    const { text } = await runInTerminal(['grade', '1.1', '--json', '--file', file])
    const [before = ''] = text.split('"version"')
    expect(before).toMatch(/\d+ of \d+ runs done/)
    expect(before).not.toContain('Every value')
  })

  it('the UI opens by default and quits on q', async () => {
    const { code, text } = await runInTerminal([], { inputs: [{ after: /actions/, keys: 'q' }] })
    expect(code).toBe(0)
    expect(text).toContain('Created a workspace')
    expect(text).toContain('\u001b[?1049h')
    expect(text.lastIndexOf('\u001b[?1049l')).toBeGreaterThan(text.lastIndexOf('\u001b[?1049h'))
  })

  it('the UI has no color, even in its borders, when NO_COLOR is set', async () => {
    const { text } = await runInTerminal([], {
      env: { NO_COLOR: '1' },
      inputs: [{ after: /actions/, keys: 'q' }],
    })
    expect(text).toContain('╭')
    expect(text).not.toMatch(/\[[\d;]+m/)
  })

  it('the UI picks up results from another process, and flags a stale result on exit', async () => {
    const cwd = await createDirWithWorkspace()
    const grade = () => runWorkbench('grade 1.1', { cwd })
    copyFileSync(solutionPath('solution.ts'), join(cwd, learnerProgramPath))
    const size = { columns: 80, rows: 24 }
    const terminal = startInTerminal(process.execPath, [executable], size, createCleanEnv(), cwd)
    await terminal.waitForText(/0 of \d+ passed/)
    await grade()
    await terminal.waitForText(/1 of \d+ passed/)
    terminal.press('/1.1\r')
    await terminal.waitForText('basic-broadcast.ts')
    terminal.press('g')
    await terminal.waitForText('[Debrief]')
    copyFileSync(solutionPath('mistakes/never-forwards.ts'), join(cwd, learnerProgramPath))
    terminal.press('q')
    await terminal.exited
    expect(terminal.screen().join('\n')).toMatch(/^✓ 1\.1 .*\n.*changed.*npx workbench grade 1\.1$/m)
  })

  it('grade --watch shows only the latest result, with its verdict at the bottom, and quits on q', async () => {
    const cwd = await createDirWithWorkspace()
    const args = [executable, 'grade', '1.1', '--watch']
    const terminal = startInTerminal(process.execPath, args, { columns: 80, rows: 24 }, createCleanEnv(), cwd)
    await terminal.waitForText(/Not started[^\n]*\nWatching/)
    copyFileSync(solutionPath('mistakes/never-forwards.ts'), join(cwd, learnerProgramPath))
    await terminal.waitForText(/ended the run without.*\n.*\nLikely cause[\s\S]*Watching/)
    copyFileSync(solutionPath('solution.ts'), join(cwd, learnerProgramPath))
    await terminal.waitForText(/1\.1 Passed[^\n]*\nWatching/)
    expect(terminal.screen().join('\n')).not.toContain('Not started')
    terminal.press('q')
    expect(await terminal.exited).toMatchObject({ exitCode: 0 })
  })

  it('l in the task list opens the lost-write demo', async () => {
    const inputs = [
      { after: /lost write demo/, keys: 'l' },
      { after: /will fill a cart/, keys: '\u001b[F' },
      { after: /lost 2 of 4/, keys: 'q' },
    ]
    const { code, text } = await runInTerminal([], { inputs })
    expect(code).toBe(0)
    expect(text).toMatch(/n2's clock is 500 ms ahead/)
  })

  it('interview waits for Enter before it shows each answer', async () => {
    const inputs = [
      { after: /Enter: answer/, keys: '\r' },
      { after: /Enter: follow-up/, keys: '\r' },
      { after: /Follow-up.*Enter: answer/s, keys: '\u0004' },
    ]
    const { code, text } = await runInTerminal(['interview', '2'], { inputs })
    expect(code).toBe(0)
    expect(text).toMatch(/Enter: answer.*Model answer/s)
    expect(text).not.toContain('contiguous')
  })

  it('interview --practice works without a workspace, and ends with what to revisit', async () => {
    const inputs = [
      { after: /won't be saved.*Enter: key points/s, keys: '\r' },
      { after: /Type their numbers/, keys: '1 7\r' },
      { after: /isn't one of the choices/, keys: '1,3\r' },
      { after: /Model answer.*Enter: follow-up/s, keys: '\r' },
      { after: /Follow-up/, keys: 'q\r' },
    ]
    const { code, text } = await runInTerminal(['interview', '--practice', '--task', '1.1'], { inputs })
    expect(code).toBe(0)
    expect(text).toMatch(/You missed\S*\s+\S A value costs.*Model answer.*Follow-up/s)
    expect(text).toMatch(/0 known, 1 missed.*show 1\.1.*play 1\.1 --challenge no-dedup/s)
  })

  it('interview --practice keeps its ratings after Ctrl-C, and asks the missed question first', async () => {
    const cwd = await createDirWithWorkspace()
    const practice = (...inputs: { after: RegExp; keys: string }[]) =>
      runInTerminal(['interview', '--practice'], { cwd, inputs })
    const first = await practice(
      { after: /Enter: key points/, keys: '\r123\rs\r\r\r\r' },
      { after: /2 of 5 in this sitting.*Follow-up/s, keys: '\u0003' },
    )
    expect(first.code).toBe(130)
    const second = await practice(
      { after: /q: quit/, keys: `\r${'s\r'.repeat(5)}` },
      { after: /Enter: 5 more questions/, keys: '\rq\r' },
    )
    expect(second.text).toMatch(/What stops a flood.*Missed last time.*5 more questions.*1 of 5 in this/s)
    const { stdout } = await runWorkbench(['interview', '--all'], { cwd })
    expect(stdout.match(/^ [123]\.|\((known|missed)\)$/gm)).toEqual([
      ' 1.',
      '(known)',
      ' 2.',
      '(missed)',
      ' 3.',
    ])
  })

  it.for([
    ['CI', 'true'],
    ['CI', ''],
    ['CONTINUOUS_INTEGRATION', '1'],
    ['TERM', 'dumb'],
  ] as const)("start says why it doesn't open the UI when %s is %j", async ([name, value]) => {
    const { code, text } = await runInTerminal(['start'], { env: { [name]: value } })
    expect(text).toMatch(new RegExp(`didn't open: [^,]*${name} is`))
    expect(code).toBe(0)
    expect(text).not.toContain('\u001b[?1049h')
    expect(text).toContain('Your programs are in')
  })
})
