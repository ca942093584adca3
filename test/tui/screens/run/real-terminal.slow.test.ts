import { copyFileSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, expect, inject, it } from 'vitest'
import { resolveTask } from '../../../../lib/course/track/resolve-task.ts'
import { Sandbox } from '../../../../lib/runtime/sandbox/sandbox.ts'
import type { EventOf } from '../../../../lib/simulator/trace/event.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { loadLastResult, reproduceRun, type SavedResult } from '../../../../lib/submission/load-runs.ts'
import { createCleanEnv, createDirWithWorkspace, executable } from '../../../cli/workbench.ts'
import { type Frame, killAllTerminals, startInTerminal } from '../../harness/terminal.ts'

afterAll(killAllTerminals)

/** Wide enough for every column to have a heading. */
const size = { columns: 360, rows: 42 }

it.each([
  ['1.1', '1-naive-broadcast/1-basic-broadcast'],
  ['2.3', '2-gossip-protocol/3-gossip-timer'],
  ['4.3', '4-epidemic-crdts/3-lww-kv'],
])(
  'the table for %s matches the trace, during grading and after it',
  async (task, folder) => {
    const cwd = await createDirWithWorkspace()
    const traceFile = join(cwd, 'trace.json')
    copyFileSync(join('solutions', folder, 'solution.ts'), join(cwd, 'gossip-workspace', `${folder}.ts`))
    const args = [join(inject('harnesses'), 'slow-grading.mjs'), join(cwd, 'gossip-workspace'), traceFile]
    const terminal = startInTerminal(process.execPath, args, size, createCleanEnv(), cwd)
    const watchPlayback = async (matches: (frame: Frame) => boolean) => {
      await terminal.waitForFrame(
        (frame) => matches(frame) && frame.lines.some((line) => line.includes('space play')),
      )
      return terminal.frames.filter(matches)
    }
    await terminal.waitForText('? help')
    await terminal.pressAndWait(`/${task}`, '1 task found')
    await terminal.pressAndWait('\r', 'e edit')
    terminal.press('g')
    // The playback repeats for as long as grading lasts, so wait for one pass.
    await terminal.waitForFrame(() => hasLooped(terminal.frames.filter(isGrading)))
    expectTablesToMatch(terminal.frames.filter(isGrading), JSON.parse(readFileSync(traceFile, 'utf8')))

    await terminal.pressAndWait('g', '[Debrief]')
    await terminal.pressAndWait('\t', 'This is your program')
    await terminal.pressAndWait(':graded run\r', 'Propagation table')
    await terminal.pressAndWait(' ', 'space pause')
    const frames = await watchPlayback(hasPassed)
    terminal.press('q')
    await terminal.exited
    expectTablesToMatch(frames, await reproduceSavedRun(join(cwd, 'gossip-workspace'), task))
  },
  180_000,
)

function expectTablesToMatch(frames: Frame[], trace: Trace): void {
  const tables = frames.filter(showsEveryRow).map(parseTable)
  expect(new Set(tables.map(({ cells }) => JSON.stringify(cells))).size).toBeGreaterThanOrEqual(3)
  const changes = trace.events.filter((event) => event.kind === 'learn' || event.kind === 'forget')
  for (const { at, precision, cells } of tables) {
    if (cells.length > 0) expect(new Set(cells.map(({ node }) => node))).toEqual(new Set(trace.plan.nodes))
    for (const { node, heading, text } of cells) {
      const column = changes.filter(({ value, record }) => matchesJson(heading, record ? record.key : value))
      expect(column, heading).not.toEqual([])
      const history = column.filter((event) => event.node === node)
      // The displayed clock is rounded, so a change this close could be on either side of it.
      if (history.some((event) => Math.abs(event.at - at) <= precision)) continue
      const held = findHeld(history.filter((event) => event.at <= at))
      const message = `${node} shows "${text}" for ${heading} at ${at} ms`
      const label = text.slice(2)
      if (held === undefined) expect(text, message).toMatch(/^·/)
      else if (held.record) expect(matchesJson(label, held.record.value), message).toBe(true)
      else expect(text, message).toBe(held === column[0] ? '◆' : '●')
    }
  }
}

const isGrading = ({ lines }: Frame) => /grading( +\d+\/\d+)? *$/.test(lines[0] ?? '')

function hasLooped(frames: Frame[]): boolean {
  const times = frames.filter(showsEveryRow).map((frame) => parseTable(frame).at)
  return times.some((at, index) => at < (times[index - 1] ?? 0))
}

const hasPassed = ({ lines }: Frame) => lines.some((line) => line.includes('n next task'))

const headerPattern = /│ {2}(node|value) /

/** After the panes change, the first frame still uses the table's previous size. */
const showsEveryRow = ({ lines }: Frame) =>
  lines.some((line) => headerPattern.test(line)) &&
  !lines.some((line) => /\d nodes? (above|below)|more columns/.test(line))

async function reproduceSavedRun(folder: string, task: string): Promise<Trace> {
  const saved = loadLastResult(resolveTask(task, { cwd: folder }), { folder }) as SavedResult
  const sandbox = new Sandbox(dirname(executable), 1)
  return (await reproduceRun(sandbox, saved).finally(() => sandbox.close()))?.featuredRun as Trace
}

function findHeld(history: EventOf<'learn' | 'forget'>[]) {
  return history.findLast(
    ({ kind, value }, index) =>
      kind === 'learn' && history.slice(index + 1).every((later) => later.value !== value),
  )
}

function matchesJson(text: string, value: unknown): boolean {
  const json = JSON.stringify(value)
  const [, head, tail = ''] = /^(.*)…(.*)#\w{4}$/.exec(text) ?? []
  return head === undefined ? json === text : json.startsWith(head) && json.endsWith(tail)
}

/** Parses "20 ms" or "1.25 s". The precision is half of the last digit, in ms. */
function parseTime(text: string) {
  const unit = /\d ?s$/.test(text) ? 1000 : 1
  const decimals = /\.(\d+)/.exec(text)?.[1]?.length ?? 0
  return { at: Number.parseFloat(text) * unit, precision: (0.501 * unit) / 10 ** decimals }
}

/** Reads either layout. In a large cluster, the nodes' names take turns on two lines. */
function parseTable({ lines }: Frame) {
  const top = lines.findIndex((line) => headerPattern.test(line))
  const hasNodeRows = lines[top]?.includes('│  node ')
  const headingPattern = hasNodeRows ? /"[^"]*"(#\w{4})?/g : /\bn\d+\b/g
  const headings = lines
    .slice(/^│ +n\d/.test(lines[top - 1] ?? '') ? top - 1 : top, top + 1)
    .flatMap((line) => [...line.matchAll(headingPattern)])
  const cells = lines.slice(top + 1).flatMap((row) => {
    const [, label] = (hasNodeRows ? /^│ .(n\d+) /u : /^│ .(-?\d+|"\S*) +[◆●·]/u).exec(row) ?? []
    if (label === undefined) return []
    return headings.flatMap(({ 0: heading, index }) => {
      if (!hasNodeRows) return { node: heading, heading: label, text: row.charAt(index) }
      const [text = ''] = row.slice(index).split('  ')
      // A key's column is blank until its first write.
      return { node: label, heading, text: text || '·' }
    })
  })
  const [, clock = ''] = /^(?: ▶| at|╭─ Run \d+ at) ([\d.]+ m?s)/m.exec(lines.join('\n')) ?? []
  expect(clock).not.toBe('')
  return { ...parseTime(clock), cells }
}
