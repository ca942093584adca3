import { join } from 'node:path'
import { afterAll, describe, expect, inject, it } from 'vitest'
import { atEverySize } from './harness/sizes.ts'
import { endAll, startInTerminal, type Terminal } from './harness/terminal.ts'

/** What holds in a real terminal whatever is on the screen. */

const harness = join(inject('harnesses'), 'tui.mjs')
afterAll(endAll)

const screens = [
  { screen: 'the list', keys: [], title: 'Gossip Workbench' },
  { screen: 'a task', keys: ['\r'], title: 'n1 ── n2' },
  { screen: 'a run', keys: ['\r', 'g'], title: '✗ 1 check failed' },
  { screen: 'the study material', keys: ['s'], title: 'Interview' },
  { screen: 'the fanout calculator', keys: ['f'], title: 'Fanout calculator' },
  { screen: 'the lost write', keys: ['l'], title: 'The lost write' },
  { screen: 'the order of events', keys: ['o'], title: 'or neither' },
  { screen: 'the list of keys', keys: ['?'], title: 'Keys' },
]

async function open({ keys, title }: (typeof screens)[number]): Promise<Terminal> {
  const size = { columns: 80, rows: 24 }
  const terminal = startInTerminal(process.execPath, [harness], size, { HARNESS: 'violated' })
  await terminal.shows('Gossip Workbench')
  terminal.press(...keys)
  await terminal.shows(title)
  return terminal
}

describe.concurrent('on any screen', () => {
  it.each(screens)(
    'a resize is followed, pasted text presses no keys, and Ctrl-C ends: $screen',
    async (screen) => {
      const terminal = await open(screen)
      await atEverySize(terminal, terminal.screen()[0]?.slice(0, 4) ?? '')
      terminal.press('\u001b[200~gossip\rq\u001b[201~')
      await terminal.shows('Pasted text does nothing here.')
      await terminal.shows(screen.title)
      terminal.press('\u0003')
      expect(await terminal.exited).toMatchObject({ exitCode: 130 })
    },
  )

  it.each(screens)('the end of the terminal is the end: $screen', async (screen) => {
    const terminal = await open(screen)
    terminal.close()
    // Without a terminal Node may end itself by a signal of its own; one that we had to send would be SIGKILL.
    expect((await terminal.exited).signal).not.toBe(9)
  })
})
