import { afterAll, describe, expect, it } from 'vitest'
import { isWindows } from '../../support/platform.ts'
import { start } from '../harness/app.ts'
import { expectAtEverySize } from '../harness/sizes.ts'
import { killAllTerminals } from '../harness/terminal.ts'

afterAll(killAllTerminals)

const screens = [
  { screen: 'track', keys: [], title: 'Gossip Workbench', text: /1\.1 Implement/ },
  { screen: 'task', keys: ['\r'], title: '1.1', text: /A client sends.*e edit/s },
  {
    screen: 'run',
    keys: ['\r', 'g'],
    title: '1.1',
    text: /checks? failed.*✗ (Traffic stops|A client broadcast)/s,
  },
  { screen: 'study', keys: ['s'], title: 'Study', text: /Why flood\?/ },
  { screen: 'fanout', keys: ['f'], title: 'Fanout calculator', text: /Nodes \(N\)/ },
  { screen: 'lost write', keys: ['l'], title: 'The lost write', text: /n1 has nothing/ },
  { screen: 'help', keys: ['?'], title: 'Keys', text: /Continue, open/ },
]

describe.concurrent('in a real terminal', () => {
  it.each(screens)('the $screen screen resizes, ignores pasted text and exits on Ctrl-C', async (screen) => {
    const terminal = await start('violated')
    await terminal.pressAndWait(screen.keys.join(''), screen.text)
    await expectAtEverySize(terminal, screen.title, screen.text)
    await terminal.pressAndWait(
      '\u001b[200~gossip\rq\u001b[201~',
      screen.screen === 'fanout' ? 'gossip q' : 'Pasted text does nothing here.',
    )
    await terminal.waitForText(screen.text)
    terminal.press('\u0003')
    expect(await terminal.exited).toMatchObject({ exitCode: 130 })
  })

  it.skipIf(isWindows).each(screens)('the $screen screen exits when the terminal closes', async (screen) => {
    const terminal = await start('violated')
    await terminal.pressAndWait(screen.keys.join(''), screen.text)
    terminal.close()
    // Node.js may die from a signal after a hangup. Only SIGKILL means that the test had to kill it.
    expect((await terminal.exited).signal).not.toBe(9)
  })
})
