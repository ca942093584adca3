// Compares what commands print with the files in stored-output/. A file proves something only if it has been read
// against a second source, so after `npm run update`, check the changed lines against a formula or the run's trace.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { growingFlood } from '../grading/heavy/growing-flood.ts'
import { updateAdvice } from '../support/stored.ts'
import { runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, programPath, track } from './workbench.ts'

/** A file has the command, its stderr, its stdout and its exit code. */
async function expectStored(name: string, command: string, cwd = createTempDir()) {
  // On GitHub, JUnit's paths would be relative to the checkout.
  const { code, stdout, stderr } = await runWorkbench(command, { cwd, env: { GITHUB_WORKSPACE: '' } })
  const transcript = `$ npx workbench ${command}\n${stderr}${normalize(stdout)}[exit code ${code}]\n`
  await expect(transcript, updateAdvice).toMatchFileSnapshot(`stored-output/${name}.txt`)
}

/** Hides how long a grading took, and the path separator of Windows. */
function normalize(output: string): string {
  return output
    .replace(/^([✓✗?] \d\.\d .*)\([\d.]+ m?s\)/gm, '$1(TIME)')
    .replace(/ time="[\d.]+"/g, ' time="TIME"')
    .replace(/\\(?=\d-[a-z])/g, '/')
}

/** Returns the folder of a new workspace. A task without a source keeps its stub. */
async function createWorkspaceWith(sources: { [task: string]: string }): Promise<string> {
  const folder = join(await createDirWithWorkspace(), 'gossip-workspace')
  for (const task of track.tasks) {
    const source = sources[task.number]
    if (source !== undefined) writeFileSync(taskFilePath({ folder }, task), source)
  }
  return folder
}

const readSolution = (task: string) => readFileSync(programPath(task, 'solution.ts'), 'utf8')
const readMistake = (task: string, slug: string) =>
  readFileSync(programPath(task, `mistakes/${slug}.ts`), 'utf8')

const onBroadcast = (statement: string) => `export default function (node) {
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('broadcast', ({ message }) => {
    ${statement}
  })
}
`
const syntaxError = 'export default function (node) {\n  node.on(\n}\n'
const crash = onBroadcast("node.send(node.peers[0].trim(), { type: 'broadcast', message })")
const missedStar = readSolution('1.1').replace('if (neighbor === src) continue', '')

describe('fanout', () => {
  it.each([
    ['defaults', '25'],
    ['formulas', '25 0.99 --rounds 5 --formulas'],
    ['faults', '25 0.99 --rounds 5 --loss 0.1 --crashed 5 --formulas'],
    ['once', '100 0.99 --model once --loss 0.1 --formulas'],
    ['evaluate', '4 --fanout 2 --rounds 2'],
    ['solve-rounds', '25 0.99 --solve rounds --fanout 2'],
    ['approximate', '1000000 0.999 --rounds 12'],
    ['trials', '25 0.9 --rounds 4 --trials 4000 --seed 5'],
    ['unreachable', '100 0.99 --rounds 1 --loss 0.5'],
    ['deadline', '25 0.9 --interval 100 --latency 20 --deadline 450 --trials 1000'],
    ['too-close', '25 0.9999 --interval 100 --deadline 400 --trials 200'],
    ['max-sends', '25 0.9 --fanout 2 --max-sends 4 --rounds 6 --trials 1000'],
    ['memberlist', '99 --preset memberlist --rounds inf --trials 200'],
  ])('%s', (name, args) => expectStored(`fanout-${name}`, `fanout ${args}`))
})

describe('lww-demo', () => {
  it.each([
    ['defaults', '--trials 10'],
    ['no-skew', '--clients 3 --replicas 3 --writes 1 --skew 0 --trials 1'],
  ])('%s', (name, args) => expectStored(`lww-demo-${name}`, `lww-demo ${args}`))

  it('mine', async () => {
    const cwd = await createWorkspaceWith({ '4.3': readSolution('4.3') })
    await expectStored('lww-demo-mine', 'lww-demo --mine --trials 1', cwd)
  })
})

describe('replay', () => {
  it.each([
    ['1.5', 'fire-and-forget', '1.5-partitioned-line-s1001-min'],
    ['4.2', 'no-tombstones', '4.2-in-flight-s1001-min'],
    ['4.3', 'ignores-remote-timestamps', '4.3-clock-jump-s1001-min'],
    ['4.4', 'duplicate-versions', '4.4-in-flight-s1001-min'],
    ['5.3', 'timestamps-instead-of-tags', '5.3-partition-s1001-min'],
    ['5.5', 'double-counting', '5.5-mid-exchange-s1001-min'],
    ['5.6', 'unbounded-message', '5.6-few-packets-s1001-min'],
  ])('%s %s', (task, slug, run) =>
    expectStored(
      `replay-${task}`,
      `replay ${run} --file node.ts`,
      createTempDir({ 'node.ts': readMistake(task, slug) }),
    ),
  )
})

describe('grade', () => {
  const expectReport = (name: string, args: string, source: string) =>
    expectStored(`grade-${name}`, `grade ${args} --file node.ts`, createTempDir({ 'node.ts': source }))

  it.each([
    ['value-set', '1.5', 'fire-and-forget'],
    ['removable-set', '4.2', 'tombstones-not-replicated'],
    ['register-lww', '4.3', 'last-arrival-wins'],
    ['register-siblings', '4.4', 'overwrites-siblings'],
    ['counter', '5.5', 'double-counting'],
    ['membership', '5.1', 'no-suspicion-period'],
    ['unusual-number', '4.1', 'narrowed-numbers'],
    ['over-budget', '1.2', 'echoes-to-sender'],
  ])('%s', (name, task, slug) => expectReport(name, task, readMistake(task, slug)))

  it.each([
    ['missed-star', missedStar],
    ['build-error', syntaxError],
    ['no-program', 'export default 42\n'],
    ['crash', crash],
    ['protocol-violation', "process.stdin.on('data', () => console.log('got a message'))\n"],
    ['unsupported', "import { readFileSync } from 'node:fs'\nreadFileSync('peers.json')\n"],
    ['infinite-loop', onBroadcast('while (true) {}')],
    ['out-of-memory', onBroadcast('for (let i = 0, all = []; i < 8; i++) all.push(new Uint8Array(2 ** 28))')],
    ['resource-limit', onBroadcast('while (true) node.after(1000, () => {})')],
    ['no-verdict', growingFlood],
  ])('%s', (name, source) => expectReport(name, '1.1', source))

  it('verbose', () => expectReport('verbose', '1.1 --verbose', readMistake('1.1', 'never-forwards')))

  it('stub', async () => expectStored('grade-stub', 'grade 1.1', await createWorkspaceWith({})))

  it('all', async () => {
    // Even a stub is run, so most tasks get a program that doesn't build. 2.2 keeps its stub.
    const unbuilt = track.tasks.filter(({ number }) => number !== '2.2')
    const cwd = await createWorkspaceWith({
      ...Object.fromEntries(unbuilt.map(({ number }) => [number, syntaxError])),
      '1.1': readSolution('1.1'),
      '1.3': onBroadcast("throw new Error('not today')"),
      '1.5': readMistake('1.5', 'fire-and-forget'),
    })
    await expectStored('grade-all', 'grade --all', cwd)
  })

  it('junit', async () => {
    const cwd = await createWorkspaceWith({
      '1.1': missedStar,
      '1.2': syntaxError,
      '1.5': readMistake('1.5', 'fire-and-forget'),
    })
    await expectStored('grade-junit', 'grade 1.1 1.2 1.5 --reporter junit', cwd)
  })
})
