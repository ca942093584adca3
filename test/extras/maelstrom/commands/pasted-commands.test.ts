import { describe, expect, it } from 'vitest'
import { findExecutable } from '../../../../lib/runtime/process/find-executable.ts'
import { expectUsageError, runJson, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir, solutionPath } from '../../../cli/workbench.ts'

const reply = `const { src, dest, body } = JSON.parse(line)
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo } }))`

const cwd = createTempDir({
  'package.json': '{ "type": "module" }',
  'echo.js': "export default (node) => node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo }))",
  'flaky.js': `export default (node) => {
    const isBroken = Math.random() < 0.2
    node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo: isBroken ? 'wrong' : echo }))
  }`,
  'nodes.txt': 'n4\nn5\n',
  'utf16.txt': 'n\x001\0',
  'hub.js': `export default (node) => {
    const seen = new Set()
    let pending = []
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
    node.on('broadcast', ({ message }) => {
      seen.add(message)
      pending.push(message)
      return { type: 'broadcast_ok' }
    })
    node.on('batch', ({ values }) => {
      for (const value of values) seen.add(value)
      if (node.id === 'n0') pending.push(...values)
    })
    setInterval(() => {
      if (pending.length === 0) return
      for (const peer of node.id === 'n0' ? node.peers : ['n0']) node.send(peer, { type: 'batch', values: pending })
      pending = []
    }, 200)
  }`,
  'huge.txt': 'n1'.padEnd(64 * 1024 + 1),
  'echo.py': `#!/usr/bin/env python3
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)`,
  'bun.ts': `#!/usr/bin/env bun\nfor await (const line of console) { ${reply} }`,
  'deno.ts': `#!/usr/bin/env -S deno run
    for await (const text of Deno.stdin.readable.pipeThrough(new TextDecoderStream()))
      for (const line of text.trim().split('\\n')) { ${reply} }`,
  'deep.rb': "def down(n)\n  n.zero? ? raise('THE REASON') : down(n - 1)\nend\ndown(9)",
})

const echo = 'test -w echo --bin echo.js --time-limit 2'
const broadcast = ['test', '-w', 'broadcast', '--bin', solutionPath('solution.ts')]

/** Returns the messages that the --log-net options printed. */
async function logMessages(args: string | string[]) {
  const { stderr } = await runWorkbench(args, { cwd })
  return [...stderr.matchAll(/ (send|recv) (.*)/g)].map(([, action, json]) => ({
    action,
    ...JSON.parse(json ?? ''),
  }))
}

describe("Maelstrom's options", () => {
  it.each([
    ['--nodes n1', ['n1']],
    ['--nodes-file nodes.txt --nodes n1,n2 -n n7 --node n8', ['n4', 'n5', 'n1', 'n2', 'n7', 'n8']],
    ['--nodes n7 --node-count 2', ['n0', 'n1']],
  ])('names the nodes with %s', async (flags, ids) => {
    const messages = await logMessages(`${echo} --rate 20 --log-net-send ${flags}`)
    expect([...new Set(messages.filter(({ body }) => body.type === 'echo').map(({ dest }) => dest))]).toEqual(
      ids,
    )
  })

  it('builds the topology from the given IDs', async () => {
    const flags = '--nodes n9,n3,n5 --topology line --time-limit 1 --log-net-recv'.split(' ')
    const messages = await logMessages([...broadcast, ...flags])
    const links = messages
      .map(({ src, dest }) => [src, dest].sort().join('-'))
      .filter((link) => link[0] === 'n')
    expect(new Set(links)).toEqual(new Set(['n3-n9', 'n3-n5']))
  })

  it('logs a dropped message as sent but not as received', async () => {
    const flags = '--loss 1 --log-net-send --log-net-recv'.split(' ')
    const messages = await logMessages([...broadcast, ...flags])
    const listActions = (from: string, to: string) =>
      new Set(
        messages.filter(({ src, dest }) => src[0] === from && dest[0] === to).map(({ action }) => action),
      )
    expect(listActions('c', 'n')).toEqual(new Set(['send', 'recv']))
    expect(listActions('n', 'n')).toEqual(new Set(['send']))
  })

  it("runs successive seeds, and keeps the last run's JSON fields", async () => {
    const { runs, ...last } = await runJson(`${echo} --seed 7 --test-count 3`, { cwd })
    expect(runs).toEqual([7, 8, 9].map((seed) => ({ seed, valid: true })))
    expect(await runJson(`${echo} --seed 9`, { cwd })).toMatchObject(last)
  })

  it('stops at the first invalid run', async () => {
    const { code, stdout } = await runWorkbench(
      'test -w echo --bin flaky.js --nodes n1 --seed 2 --test-count 50 --json',
      { cwd },
    )
    const { valid, runs } = JSON.parse(stdout)
    expect({ code, valid }).toEqual({ code: 1, valid: false })
    expect(runs.length).toBeGreaterThan(1)
    expect(runs.findIndex((run: { valid: boolean }) => !run.valid)).toBe(runs.length - 1)
  })

  it('accepts fractions and a leading ./maelstrom, and notes each ignored option', async () => {
    const flags = '--rate 2.5 --nemesis-interval 0.5 --no-ssh --key-count 3'
    const { code, stderr } = await runWorkbench(`./maelstrom ${echo} ${flags}`, { cwd })
    expect({ code, noted: stderr.match(/^--\S+/gm) }).toEqual({ code: 0, noted: ['--key-count', '--no-ssh'] })
  })

  it('shows the progress of --test-count in a pipe, and keeps it out of the JSON', async () => {
    const env = { WORKBENCH_PROGRESS_SECONDS: '0.001' }
    const { stdout, stderr } = await runWorkbench(`${echo} --test-count 3 --json`, { cwd, env })
    expect(stderr).toMatch(/after \d+ s\. Run \d of 3: /)
    expect(JSON.parse(stdout).runs).toHaveLength(3)
  })

  it('hides the ignored options from --help', async () => {
    expect((await runWorkbench('test --help')).stdout).not.toContain('--key-count')
  })

  it.each([
    ['test -w kafka --bin missing', 'unsupported'],
    ['test -w txn-rw-register --bin echo.js --consistency-models read-committed', 'unsupported'],
    [`${echo} --nodes 3`, 'bad-nodes'],
    [`${echo} --nodes n1,n1`, 'bad-nodes'],
    [`${echo} --nodes-file missing`, 'no-file'],
    [`${echo} --nodes-file huge.txt`, /larger than 64 KB/],
    [`${echo} --nodes-file utf16.txt`, /isn't UTF-8/],
    ['play --nodes 0', /from 1 to 100\./],
    ['play --nodes 101', /from 1 to 100\./],
    ['play --nodes 2.5', /from 1 to 100\./],
  ])('rejects %s', async (args, expected) => {
    await expectUsageError(args, expected, cwd)
  })

  it('rejects a load that a flood would not finish, with the limit and flags that fit', async () => {
    const args = [...broadcast, '--node-count', '100', '--rate', '1000']
    expect(await expectUsageError(args, 'test-too-large')).toMatch(/350 MB\. .* --time-limit 10 --rate 100\./)
  })

  const fullMesh = '--node-count 100 --topology total --rate 100 --time-limit 2'.split(' ')

  it('rejects a flood of a full mesh', async () => {
    // Each of 100 values costs 99 + 99 × 98 messages.
    await expectUsageError([...broadcast, ...fullMesh], /980,100 messages/)
  })

  it('runs the same load if the program batches its values', async () => {
    const { code } = await runWorkbench(['test', '-w', 'broadcast', '--bin', 'hub.js', ...fullMesh], { cwd })
    expect(code).toBe(0)
  })
})

describe.concurrent('real processes', () => {
  const isMissing = (name: string) => findExecutable(name, process.env) === undefined
  const testEcho = async (bin: string) =>
    JSON.parse(
      (await runWorkbench(`test -w echo --nodes n1 --time-limit 1 --json --real --bin ${bin}`, { cwd }))
        .stdout,
    )

  for (const [runtime, file] of Object.entries({ python3: 'echo.py', deno: './deno.ts', bun: './bun.ts' }))
    it.skipIf(isMissing(runtime))(`runs ${file} under ${runtime}`, async () => {
      const { ops, workload } = await testEcho(file)
      expect(ops.ok).toBeGreaterThan(0)
      expect(workload.errors).toEqual([])
    })

  it.skipIf(isMissing('ruby'))('quotes the error above a deep stack trace', async () => {
    expect((await testEcho('ruby deep.rb')).fatalError).toContain('THE REASON')
  })

  it.skipIf(isMissing('true'))(
    'mentions the simulator only if a JavaScript program exits at once',
    async () => {
      expect((await testEcho('true')).fatalError).not.toContain('--file')
      expect((await testEcho('echo.js --real')).fatalError).toContain('--file')
    },
  )
})
