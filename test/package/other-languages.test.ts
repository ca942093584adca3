import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { loadGrader } from '../../lib/grading/grade/load-grader.ts'
import { RealTimeRunner } from '../../lib/runtime/process/real-time-runner.ts'
import { indexTrace } from '../../lib/simulator/trace/trace-index.ts'
import { realTime } from '../support/real-time.ts'
import { buildScenarioPlan, findFailedChecks } from '../support/task-grading.ts'

const root = findPackageRoot()
const folder = mkdtempSync(join(tmpdir(), 'gossip-workbench-languages-'))
afterAll(() => rmSync(folder, { recursive: true }))

function block(file: string, language: string, after = ''): string {
  const text = readFileSync(join(root, file), 'utf8')
  const [, found] =
    new RegExp(`\n\`\`\`${language}\\n(.*?)\n\`\`\``, 's').exec(text.slice(text.indexOf(after))) ?? []
  if (found === undefined) throw new Error(`${file} has no block of ${language}`)
  return `${found}\n`
}

const isThere = (command: string, ...args: string[]) => spawnSync(command, args).status === 0

/** What a replay of one run prints, whatever its exit code. */
function replayed(program: string): string {
  writeFileSync(join(folder, 'main.go'), program)
  const args = ['replay', '1.1-line-of-5-s1001-min', '--file', 'main.go']
  return spawnSync(process.execPath, [join(root, 'dist/workbench.js'), ...args], {
    cwd: folder,
    encoding: 'utf8',
  }).stdout
}

it.skipIf(!isThere('go', 'version'))(
  'the node in Go holds, and gets the report that the README shows if it passes on nothing but what clients say',
  { timeout: 600_000 },
  () => {
    const program = block('docs/other-languages.md', 'go')
    expect(replayed(program)).toContain('No failures in this run')
    const tells = '\t\t\t\ttell(value, m.Src)\n'
    const toClients = 'if m.Body["msg_id"] != nil {\n'
    expect(replayed(program.replace(tells, '').replace(toClients, toClients + tells))).toContain(
      block('README.md', 'text', 'Of a node in Go').trimEnd(),
    )
  },
)

it.skipIf(!isThere('python3', '-c', 'match 1:\n  case 1: pass'))('the node in Python holds', async () => {
  writeFileSync(join(folder, 'node.py'), block('docs/other-languages.md', 'python'))
  const [task] = loadTrack(root).tasks
  const grader = await loadGrader(root, task as NonNullable<typeof task>)
  const processes = new RealTimeRunner({ program: 'python3', args: ['node.py'], cwd: folder }, realTime)
  const runs = await processes.run([buildScenarioPlan(grader, 'one-node', 1001)], { isGraded: true })
  expect(
    runs.map(({ trace }) => [trace.end.kind, findFailedChecks(grader, { trace, index: indexTrace(trace) })]),
  ).toEqual([['finished', []]])
})
