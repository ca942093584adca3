import { chmodSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { quoteForShell } from '../../../lib/common/quote-for-shell.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'
import { gradeTask, harness, medium, openTask, start } from '../harness/app.ts'
import { keys } from '../harness/keys.ts'
import { fitsWindow, sizes } from '../harness/sizes.ts'
import { type Frame, killAllTerminals, startInTerminal, type Terminal } from '../harness/terminal.ts'

// Behavior that needs a real terminal. Each screen's content is tested with ink-testing-library.

const folder = createTempDir()

afterEach(killAllTerminals)

const { enter, esc, tab, ctrlC, up, down, right, end } = keys

const isIntact = (frame: Frame) => fitsWindow(frame, /^(Gossip Workbench|The lost write|1\.1 |Keys|Actions)/)

it.each(sizes)('every frame of a tour of the screens fits $columns by $rows', async (size) => {
  const terminal = await start('violated', { size })
  await terminal.pressAndWait('l', 'Step 1/13')
  await terminal.pressAndWait(right.repeat(7), 'eggs and milk lost')
  await terminal.pressAndWait(':skew 250\r', /250 ms.*n1 has eggs milk \(/s)
  await terminal.pressAndWait(end, 'Step 13/13')
  await terminal.pressAndWait(esc, 'Gossip Workbench')

  await terminal.pressAndWait('?', 'Continue, open or confirm')
  await terminal.pressAndWait(esc, 'Gossip Workbench')
  await terminal.pressAndWait(down.repeat(2), /▸\W+1\.3 /)
  await terminal.pressAndWait(up.repeat(2), /▸\W+1\.1 /)
  await openTask(terminal)
  await terminal.pressAndWait('h', 'Hint: Topic 1')
  await terminal.pressAndWait(esc, /n1 ── n2.*e edit/s)

  await terminal.pressAndWait('g', /1 (of 3 required checks|check) failed/)
  await terminal.waitForText('A client broadcast 42')
  await terminal.pressAndWait(up.repeat(3), /▸.{0,14}c1 broadcast 42 to n1/)
  await terminal.pressAndWait(down.repeat(2), /▸ +10 ms .*n2 sent 42/)
  await terminal.pressAndWait(enter, /event \d+ of/)
  await terminal.pressAndWait(esc, '[Why]')
  for (const name of ['Table', 'Checks', 'Network']) {
    await terminal.pressAndWait(tab, `[${name}]`)
  }
  terminal.press('q')
  await terminal.exited
  expect(terminal.frames.length).toBeGreaterThan(15)
  expect(terminal.frames.filter((frame) => !isIntact(frame))).toEqual([])
})

it('scrolls on an arrow that is split by 50 ms', async () => {
  // A busy machine can stretch the gap past the wait. The UI then rightly reads Esc, so that attempt is repeated.
  const splitArrow = async () => {
    const terminal = await start('violated')
    await openTask(terminal)
    await terminal.pressAndWait(tab, 'Paragraph 1 ')
    await terminal.pressAndWait(down, '↑ 1 more')
    terminal.press(esc)
    await sleep(50)
    await terminal.pressAndWait('[B', /↑ 2 more|Gossip Workbench/)
    const screen = terminal.screen().join('\n')
    terminal.close()
    return screen
  }
  await expect.poll(splitArrow, { timeout: 100_000 }).toContain('↑ 2 more')
})

describe('on exit', () => {
  const expectCleanExit = async (terminal: Terminal, exitCode: number) => {
    expect(await terminal.exited).toMatchObject({ exitCode })
    expect(terminal.isAlternateScreen()).toBe(false)
    const output = terminal.output()
    expect(output.lastIndexOf('\u001b[?25h')).toBeGreaterThan(output.lastIndexOf('\u001b[?25l'))
    // This sequence erases the user's scrollback.
    expect(output).not.toContain('\u001b[3J')
  }

  it.skipIf(isWindows).each([
    ['SIGTERM', 143],
    ['SIGHUP', 129],
    ['SIGINT', 130],
  ])('%s exits with %i', async (signal, exitCode) => {
    const terminal = await start('violated')
    terminal.signal(signal)
    await expectCleanExit(terminal, exitCode)
  })

  it('Ctrl-C exits even if grading hangs', async () => {
    const terminal = await start('endless')
    await openTask(terminal)
    await terminal.pressAndWait('g', 'grading 12/12')
    terminal.press(ctrlC)
    await expectCleanExit(terminal, 130)
  })

  it('Ctrl-C exits during a paste that never ends', async () => {
    const terminal = await start('violated')
    terminal.press(`${esc}[200~abc`, ctrlC)
    await expectCleanExit(terminal, 130)
  })

  it('a rendering error is printed on the normal screen', async () => {
    const terminal = await start('throw')
    terminal.press(enter)
    await expectCleanExit(terminal, 3)
    expect(terminal.screen().join('\n')).toContain('FAILED: TypeError')
  })

  it('an uncaught error is printed on the normal screen', async () => {
    const terminal = await start('throw-later')
    terminal.press(down)
    await expectCleanExit(terminal, 3)
    expect(terminal.screen().join('\n')).toContain('FAILED: Error: thrown in the background')
  })

  it('q exits with 0, and leaves the last result on the normal screen', async () => {
    const terminal = await start('violated', { size: { columns: 80, rows: 50 } })
    expect(terminal.isAlternateScreen()).toBe(true)
    await gradeTask(terminal)
    terminal.press('q')
    await expectCleanExit(terminal, 0)
    const text = terminal.screen().join('\n')
    expect(text).toContain('1 of 3 required checks failed')
    expect(text).toContain('workbench replay 1.1-ring-of-6-3')
  })

  it.skipIf(isWindows)('line editing and echo are restored', async () => {
    const script = '"$0" "$1"; echo "exit $?"; stty -a'
    const terminal = startInTerminal('/bin/sh', ['-c', script, process.execPath, harness], medium, {})
    await terminal.waitForText('Gossip Workbench')
    terminal.press(ctrlC)
    await terminal.exited
    const text = terminal.screen().join('\n')
    expect(text).toContain('exit 130')
    expect(text).toMatch(/(?<!-)\bicanon\b/)
    expect(text).toMatch(/(?<!-)\becho\b/)
  })
})

describe('resizing', () => {
  it.skipIf(isWindows)('draws at 80×24 in a terminal that reports 0×0', async () => {
    const script = 'stty rows 0 cols 0 && exec "$0" "$1"'
    const terminal = startInTerminal('sh', ['-c', script, process.execPath, harness], medium, {})
    await terminal.waitForText(/^╭─ Tasks ─{70}╮$/m)
    await terminal.waitForText('? help')
  })

  it('asks for a larger window while it is too small, then restores the screen', async () => {
    const terminal = await start('violated')
    await gradeTask(terminal)
    for (const columns of [39, 100, 110]) {
      terminal.resize({ columns, rows: 5 })
      await terminal.waitForText(new RegExp(`^This window is too small \\(${columns}x5\\)`))
    }
    terminal.resize(medium)
    await terminal.waitForFrame(isIntact)
    await terminal.waitForText('A client broadcast 42')
  })

  it.each([
    ['on the alternate screen', []],
    ['with --inline', ['--inline']],
  ])('keeps the scrollback %s', async (_, args) => {
    const terminal = startInTerminal(process.execPath, [harness, ...args], { columns: 120, rows: 40 }, {})
    terminal.emulator.write(`earlier output${'\r\n'.repeat(50)}`)
    await terminal.waitForText('Gossip Workbench')
    terminal.resize(medium)
    await terminal.waitForText(/^ Gossip Workbench.* passed\n.*╮\n/)
    await openTask(terminal)
    terminal.press('q')
    expect(await terminal.exited).toMatchObject({ exitCode: 0 })
    expect(terminal.output().includes('\u001b[?1049h'), 'uses the alternate screen').toBe(args.length === 0)
    expect(terminal.output()).not.toContain('\u001b[3J')
    expect(terminal.emulator.buffer.normal.getLine(0)?.translateToString(true)).toBe('earlier output')
  })
})

it('a grading error is shown, and the UI keeps working', async () => {
  const terminal = await start('reject')
  await openTask(terminal)
  await terminal.pressAndWait('g', 'the disk is full')
  await terminal.pressAndWait(esc, /n1 ── n2.*e edit/s)
})

describe.skipIf(isWindows)('the editor', () => {
  it('gets all input, then returns to the same screen and scroll position', async () => {
    const [editor, saved] = [path.join(folder, 'editor.sh'), path.join(folder, 'saved')]
    writeFileSync(
      editor,
      `#!/bin/sh\nprintf 'editing %s: ' "$(basename "$1")"\nread line\necho "$line" > ${quoteForShell(saved)}\n`,
    )
    chmodSync(editor, 0o755)
    const terminal = await start('violated', { env: { EDITOR: editor } })
    await openTask(terminal)
    await terminal.pressAndWait(tab, 'tab problem')
    await terminal.waitForText('Paragraph 1 ')
    await terminal.pressAndWait(down.repeat(2), '↑ 2 more')
    await terminal.pressAndWait('e', 'editing 1-basic-broadcast.ts:')
    expect(terminal.isAlternateScreen()).toBe(false)
    await terminal.pressAndWait('all of this\r', /↑ 2 more.*The file is unchanged/s)
    expect(readFileSync(saved, 'utf8')).toBe('all of this\n')
    await terminal.pressAndWait(down, '↑ 3 more')
    expect(terminal.isAlternateScreen()).toBe(true)
  })

  it('shows a notice if it fails to start', async () => {
    const terminal = await start('violated', { env: { EDITOR: path.join(folder, 'none') } })
    await openTask(terminal)
    await terminal.pressAndWait('e', 'ENOENT')
    terminal.press('q')
    expect(await terminal.exited).toMatchObject({ exitCode: 0 })
  })
})

it('grades when the file changes', async () => {
  const file = path.join(folder, 'watched.ts')
  writeFileSync(file, '')
  const terminal = await start('passed', { env: { HARNESS_FILE: file } })
  await openTask(terminal)
  writeFileSync(file, 'changed')
  await terminal.waitForText(/✓ passed ★/)
})

describe.skipIf(isWindows)('under a shell with job control', () => {
  // On a busy machine, `fg` can arrive just before the UI sends a signal. This delay makes that the usual case.
  const delaySignals = path.join(folder, 'delay-signals.cjs')
  writeFileSync(
    delaySignals,
    `const { kill } = process
    process.kill = (...args) => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300)
      return kill(...args)
    }`,
  )

  const formatNodeCommand = (...args: string[]) =>
    [process.execPath, ...args].map((word) => quoteForShell(word)).join(' ')

  it('the UI fits a window that was resized while it was suspended', async () => {
    const env = { HARNESS: 'violated', PS1: '$ ', HISTFILE: '/dev/null' }
    const terminal = startInTerminal('bash', ['--norc', '-i'], { columns: 100, rows: 30 }, env)
    await terminal.pressAndWait(`${formatNodeCommand(harness)}\r`, 'Gossip Workbench')
    await terminal.pressAndWait(keys.ctrlZ, 'Stopped')
    terminal.resize({ columns: 80, rows: 24 })
    terminal.press('fg\r')
    await terminal.waitForFrame((frame) => frame.size.columns === 80 && fitsWindow(frame, 'Gossip Workbench'))
  })

  // `sh` stands in for npx, which stops at once and so hands the terminal back to the shell early.
  it.each([
    ['Ctrl-Z', 'exec'],
    ['Ctrl-Z', ''],
    ['SIGTSTP', 'exec'],
    ['SIGTSTP', ''],
    ['SIGSTOP', 'exec'],
  ])('the UI reads single keys again after %s and fg (%s)', async (signal, exec) => {
    const env = { HARNESS: 'violated', PS1: '$ ', HISTFILE: '/dev/null' }
    const terminal = startInTerminal('bash', ['--norc', '-i'], medium, env)
    await terminal.pressAndWait(
      `sh -c 'echo "group $$."; ${exec} "$@"; exit' sh ${formatNodeCommand('-r', delaySignals, harness)}\r`,
      'Gossip Workbench',
    )
    if (signal === 'Ctrl-Z') terminal.press(keys.ctrlZ)
    else process.kill(-Number(/group (\d+)\./.exec(terminal.output())?.[1]), signal)
    if (signal !== 'SIGSTOP') await terminal.waitForText(/group \d+\./)
    const countStops = () => terminal.output().split('Stopped').length - 1
    await vi.waitUntil(countStops, 30_000)
    const { length } = terminal.frames
    terminal.press('fg\r')
    // A signal from outside reaches the launcher first, so the job may stop twice. It must not hang.
    if (signal === 'SIGTSTP' && exec === '') {
      await vi.waitUntil(() => terminal.frames.length > length || countStops() > 1, 30_000)
      if (countStops() > 1) terminal.press('fg\r')
    }
    await terminal.waitForFrame(() => terminal.frames.length > length)
    await terminal.pressAndWait('?', 'Continue, open or confirm')
    expect(terminal.isAlternateScreen()).toBe(true)
  })
})
