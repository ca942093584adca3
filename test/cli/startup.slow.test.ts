import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { expectSuccess, runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const createProgram = (onHello: string) => `export default (node) => {
  const greet = () => node.peers.forEach((peer) => node.send(peer, { type: 'hello' }))
  node.on('topology', () => (node.log('greeting'), greet(), { type: 'topology_ok' }))
  node.on('hello', () => { ${onHello} })
  node.on('broadcast', () => ({ type: 'broadcast_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
}`

const negativeTime = /.{0,60}((?<!\w)-\d[\d.,]* ?m?s\b|": -\d|\bNaN\b).{0,20}/g

const replay = '1.3-mesh-5-s1001 --file a.ts'

/** `run` asserts that a command reports a failure, without any negative time. */
function setUp(onHello: string) {
  const folder = createTempDir({ 'a.ts': createProgram(onHello) })
  const run = async (command: string) => {
    const { code, stdout, stderr } = await runWorkbench(command, { cwd: folder })
    expect(code, `${command}: ${stderr}`).toBe(1)
    expect((stdout + stderr).match(negativeTime), command).toBeNull()
    return stdout + stderr
  }
  return { folder, run }
}

it.each([
  ['logs and sends', ''],
  ['throws', "throw new Error('boom')"],
  ['storms', 'for (let copy = 0; copy < 10; copy++) greet()'],
])('shows no negative time for a program that %s during startup', async (_, onHello) => {
  const { folder, run } = setUp(onHello)
  expect(await run('grade 1.3 --file a.ts --logs --verbose')).toContain('greeting')
  await run('grade 1.3 --file a.ts --json')
  expect(await run(`replay ${replay} --logs`)).toMatch(/startup .*greeting/)
  expect(await run(`replay ${replay} --diagram`)).toMatch(/startup .*hello/)
  const test = 'test -w broadcast --bin a.ts --node-count 2 --time-limit 1 --rate 10'
  expect(await run(`${test} --log-net-recv`)).toMatch(/startup recv .*hello/)
  await run(`${test} --json`)

  await expectSuccess(`report ${replay} --out a.html`, { cwd: folder })
  const page = readFileSync(join(folder, 'a.html'), 'utf8').replace(/<(script|style)\b.*?<\/\1>/gs, '')
  expect(page.match(negativeTime)).toBeNull()
})

// Each command waits for the watchdog, so this runs only one.
it('shows no negative time for a program that hangs during startup', async () => {
  const output = await setUp('for (;;) {}').run(`replay ${replay} --logs --diagram`)
  expect(output).toMatch(/unresponsive.*during\sstartup/s)
})
