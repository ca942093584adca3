import { once } from 'node:events'
import { realpathSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { isWindows } from '../support/platform.ts'
import { attachDebugger } from './devtools-client.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { createTempDir, solutionPath, startWorkbench, waitForExit } from './workbench.ts'

const runId = '1.1-ring-of-6-s1001'

const program = `import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let ticks: number = 0
  node.every(100, () => {
    ticks++
    if (ticks === 4) console.log('fourth tick')
  })
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }) => {
    if (!seen.has(message)) for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', async (body) => {
    const messages = [...seen]
    await null
    return { type: 'read_ok', messages, msg_id: body.msg_id }
  })
}
`
const findLine = (text: string) => program.split('\n').findIndex((line) => line.includes(text)) + 1

/** Starts `replay --inspect` on a free port, and resolves when it's waiting for a debugger. */
async function startInspecting(args: string[], source = program) {
  const cwd = realpathSync(createTempDir({ 'my program.ts': source }))
  const file = join(cwd, 'my program.ts')
  const child = startWorkbench(['replay', runId, '--file', file, '--inspect', '--port', '0', ...args], {
    cwd,
  })
  onTestFinished(() => void child.kill())
  const exit = waitForExit(child)
  const url = await new Promise<string>((resolve, reject) => {
    child.stderr?.on('data', (text: string) => /ws:\S+/.exec(text)?.forEach(resolve))
    exit.then(({ stdout, stderr }) => reject(new Error(stdout + stderr)))
  })
  return { child, file, url, exit }
}

describe('replay --inspect', () => {
  it('stops in the .ts file, on the chosen node and from the chosen time', async () => {
    const { file, url, exit } = await startInspecting(['--node', 'n3', '--at', '0.3s'])
    expect(new URL(url).hostname).toBe('127.0.0.1')
    const client = await attachDebugger(url)
    // Editors disagree on how a nonzero start line applies to a source map.
    expect(client.script.startLine).toBe(0)
    const state = '[node.id, ticks, performance.now()]'
    expect(await client.resume(state)).toEqual({ file, line: findLine('ticks++'), value: ['n3', 2, 300] })
    const line = findLine('ticks === 4')
    await client.setBreakpoint(file, line)
    for (const ticks of [3, 4, 5])
      expect(await client.resume(state)).toEqual({ file, line, value: ['n3', ticks, ticks * 100] })
    expect(client.logs).toEqual(['[n3 0.400 s] fourth tick'])

    client.detach()
    const plain = await runWorkbench(['replay', runId, '--file', file])
    expect((await exit).code).toBe(plain.code)
  })

  it("stops for clients' reads on every node, but not for the observer's", async () => {
    const { file, url, exit } = await startInspecting([])
    const client = await attachDebugger(url)
    expect(await client.resume()).toMatchObject({ file })
    const lines = [findLine('const messages'), findLine("'read_ok'")]
    for (const line of lines) await client.setBreakpoint(file, line)
    const stops: { node: string; line: number | undefined }[] = []
    const resume = () => client.resume('({ node: node.id, id: body.msg_id })')
    for (let stop = await resume(); stop !== undefined; stop = await resume()) {
      // The observer's requests have negative IDs.
      expect(stop.value.id).toBeGreaterThan(0)
      stops.push({ node: stop.value.node, line: stop.line })
    }
    expect(new Set(stops.map(({ line }) => line))).toEqual(new Set(lines))
    expect(new Set(stops.map(({ node }) => node)).size).toBe(6)
    expect((await exit).stdout).toContain('1.1')
  })

  it("stops in the observer's read if it never returns", async () => {
    const source = program.replace('await null', 'while (ticks === 1) {}')
    const { file, url } = await startInspecting([], source)
    const client = await attachDebugger(url)
    await client.resume()
    const line = findLine('const messages')
    await client.setBreakpoint(file, line)
    expect(await client.resume('[ticks, body.msg_id < 0]')).toEqual({ file, line, value: [1, true] })
  })

  it('pauses on exceptions only on the chosen node', async () => {
    const source = program.replace('ticks++', "if (++ticks === 2) try { throw new Error('lost') } catch {}")
    const { file, url } = await startInspecting(['--node', 'n3'], source)
    const client = await attachDebugger(url)
    await client.resume()
    await client.post('Debugger.setPauseOnExceptions', { state: 'all' })
    expect(await client.resume('node.id')).toEqual({ file, line: findLine('ticks++'), value: 'n3' })
    expect(await client.resume('node.id')).toBeUndefined()
  })

  it('maps the lines of a program that reads stdin', async () => {
    const source = `import readline from 'node:readline'
readline.createInterface({ input: process.stdin }).on('line', (line: string) => {
  const { src, dest, body } = JSON.parse(line)
  const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, messages: [] }
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }))
})
`
    const { file, url } = await startInspecting(['--node', 'n2'], source)
    const client = await attachDebugger(url)
    await client.setBreakpoint(file, 4)
    expect(await client.resume()).toMatchObject({ file })
    expect(await client.resume('dest')).toEqual({ file, line: 4, value: 'n2' })
  })

  it.skipIf(isWindows).each(['waiting', 'paused'])(
    'exits with 130 and frees the port on Ctrl-C while %s',
    async (state) => {
      const { child, url, exit } = await startInspecting([])
      if (state === 'paused') await (await attachDebugger(url)).resume()
      const connection = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => {})
      await once(connection, 'connect')
      const closed = new Promise((resolve) => connection.resume().on('close', resolve))
      child.kill('SIGINT')
      expect((await exit).code).toBe(130)
      await closed
    },
  )

  const replay = ['replay', runId, '--file', solutionPath('solution.ts')]

  it('rejects a port that is in use', async () => {
    const server = createServer().listen(0, '127.0.0.1')
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    await expectUsageError([...replay, '--inspect', '--port', String(port)], 'port-unavailable')
  })

  it.each([
    ['--inspect --node n9', 'unknown-node'],
    ['--inspect --at 4.5', 'invalid-time'],
    ['--inspect --at 999s', 'no-such-step'],
    ['--node n1', 'needs-inspect'],
  ])('rejects %s', async (args, code) => {
    await expectUsageError([...replay, ...args.split(' ')], code)
  })

  it('rejects a Go program', async () => {
    const cwd = createTempDir({ 'main.go': 'package main' })
    await expectUsageError(`replay ${runId} --file main.go --inspect`, 'not-inspectable', cwd)
  })

  it('reports a build error without waiting', async () => {
    const cwd = createTempDir({ 'a.ts': 'export default (' })
    const result = await runWorkbench(`replay ${runId} --file a.ts --inspect`, { cwd })
    expect(result).toMatchObject({ code: 1, stderr: '' })
  })
})
