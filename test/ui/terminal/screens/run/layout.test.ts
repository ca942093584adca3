import path from 'node:path'
import stringWidth from 'string-width'
import { afterAll, assert, expect, it } from 'vitest'
import { formatExactTime } from '../../../../../lib/common/format.ts'
import { allTasks, loadTrack } from '../../../../../lib/course/track/load.ts'
import { requireTask } from '../../../../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../../../../lib/course/track/root.ts'
import { listPrograms, solutionsFolder } from '../../../../../lib/course/track/solutions.ts'
import type { Task } from '../../../../../lib/course/track/task.ts'
import { hasPropagation } from '../../../../../lib/grading/cluster/network-view.ts'
import { grade } from '../../../../../lib/grading/grade/grade.ts'
import { loadGrader } from '../../../../../lib/grading/grader/load-grader.ts'
import type { GradeEvent } from '../../../../../lib/grading/report/grade-event.ts'
import type { Report } from '../../../../../lib/grading/report/report.ts'
import { bundleProgram } from '../../../../../lib/runtime/build/bundle.ts'
import { recordCode } from '../../../../../lib/runtime/recording/record-code.ts'
import { Sandbox } from '../../../../../lib/runtime/sandbox/sandbox.ts'
import type { CodeView } from '../../../../../lib/ui/models/code/code-view.ts'
import { buildPropagationModel } from '../../../../../lib/ui/models/table/build-table.ts'
import { getTableFailure, type RunViewerState } from '../../../../../lib/ui/models/viewer/viewer-state.ts'
import { listTabs, type RunState, type RunTab } from '../../../../../lib/ui/terminal/state/run.ts'
import { getCodeView } from '../../../../../lib/ui/terminal/state/run-code.ts'
import { inspect } from '../../start-session.ts'
import { renderGraded } from './render-graded.ts'

const root = findPackageRoot()
const sandbox = new Sandbox(path.join(root, 'dist'), 1)
afterAll(() => sandbox.close())

/** By default, only the first mistake of these tasks is tested. Set ALL_MISTAKES=1 to test every mistake. */
const sampledTasks = ['0.1', '1.1', '1.5', '3.2', '4.4', '5.1']
const mistakes = allTasks(loadTrack(root)).flatMap((task) =>
  listPrograms(task, 'mistakes')
    .filter(
      (_, index) => process.env.ALL_MISTAKES === '1' || (index === 0 && sampledTasks.includes(task.number)),
    )
    .map((file) => ({ name: `${task.number} ${path.parse(file).name}`, task, file })),
)

async function gradeProgram(task: Task, file: string) {
  const events: GradeEvent[] = []
  const grader = await loadGrader(root, task)
  const { report } = await grade({
    task,
    grader,
    file,
    seed: 1,
    sandbox,
    now: () => 0,
    onEvent: (event) => events.push(event),
  })
  return { events, report }
}

it.each(['merge-drops-siblings', 'overwrites-siblings'])(
  '4.4 %s: the table shows the lost write',
  async (name) => {
    const task = requireTask(loadTrack(root), '4.4', root)
    const { events } = await gradeProgram(task, path.join(solutionsFolder(task), 'mistakes', `${name}.ts`))
    const { session, press } = await renderGraded([events])
    const viewer = inspect(session).run?.viewer
    assert(viewer)
    const { network, at, node, flow } = viewer
    const model = buildPropagationModel(network, {
      at,
      since: at,
      value: flow.value,
      failure: getTableFailure(viewer),
    })
    expect(model.getCell(node, model.focusColumn).state).toBe(
      name === 'overwrites-siblings' ? 'lost' : 'missing',
    )
    expect(model.isUpToDate(node, model.focusColumn)).toBe(false)
    expect(await press('tab')).toMatch(/" (is missing|was lost) on n1/)
  },
)

it.each(mistakes)('$name: every tab stays inside its pane and marks overflow', async ({ task, file }) => {
  const { events, report } = await gradeProgram(task, file)
  const bundled = await bundleProgram(file)
  assert(bundled.kind === 'built')
  let recording: ReturnType<typeof recordCode> | undefined
  for (const size of [
    { columns: 80, rows: 24 },
    { columns: 120, rows: 40 },
  ]) {
    const { session, press, text } = await renderGraded([events], size, {
      recordCode: (_file, trace) => (recording ??= recordCode(sandbox, bundled.bundle, trace)),
    })
    const viewer = inspect(session).run?.viewer
    assert(viewer?.focus)
    const [why = ''] = readPanes(text())
    expect(why, text()).toContain(compact(viewer.focus.check.name))
    expect(
      report.mistakes.some(({ title, fix }) => why.includes(compact(`${title} Fix: ${fix}`))),
      text(),
    ).toBe(true)
    if (viewer.step !== undefined && !report.fatalError) expect(why, text()).toContain(`▸${viewer.step + 1}.`)
    for (const tab of listTabs(inspect(session).run as RunState)) {
      if (tab === 'Code') {
        const { kind } = (await recording) ?? {}
        if (viewer.network.trace.end.kind === 'finished') expect(kind).toBe('recorded')
        await press()
      }
      const frame = text()
      const lines = frame.split('\n')
      expect(frame).toContain(`[${tab}]`)
      expect(lines, frame).toHaveLength(size.rows - 1)
      expect(Math.max(...lines.map((line) => stringWidth(line))), frame).toBeLessThanOrEqual(size.columns)
      expect(lines.at(-1)).toMatch(/e edit.*tab view.*: actions/)
      const hasSidebar = tab !== 'Why' && frame.includes('╭─ Why')
      const pane = readPanes(frame)[hasSidebar ? 1 : 0] ?? ''
      const hasHiddenCode = tab === 'Code' && /[─ ] [↑↓] (\d+ line|more)/.test(frame)
      if (!hasHiddenCode && !/[↑↓]\d+(more|node)/.test(pane))
        for (const content of listContents(tab, viewer, report, getCodeView(inspect(session).run)))
          expect(pane, frame).toContain(compact(content))
      await press('tab')
    }
  }
})

/** The text that a tab must show in full unless it has an overflow marker. */
function listContents(
  tab: RunTab,
  { focus, network, diagram }: RunViewerState,
  report: Report,
  code: CodeView | undefined,
): string[] {
  switch (tab) {
    case 'Why':
      return focus?.check.id === 'end' ? [report.fatalError] : (focus?.steps.map(({ text }) => text) ?? [])
    case 'Table':
      return hasPropagation(network) ? network.propagation.nodes : []
    case 'Debrief':
    case 'Network':
      return []
    case 'Messages':
      return diagram.rows.map(({ at }) => formatExactTime(at))
    case 'Code':
      return (
        code?.steps[code.index]?.lines.map(({ file, line }) => code.sources[file]?.[line - 1] ?? '') ?? []
      )
    case 'Logs':
      return network.trace.events.flatMap((event) => (event.kind === 'log' ? event.text : []))
    case 'Checks':
      // A long name wraps around the status column.
      return report.checks.flatMap(({ name, message }) => [...name.split(' '), message])
  }
}

/** Returns each pane's text without whitespace, and fails if any border is broken. */
function readPanes(frame: string): string[] {
  // One character per column, so that indexes line up across rows.
  const lines = frame
    .split('\n')
    .map((line) => [...line].flatMap((char) => [char, ''].slice(0, stringWidth(char))))
  return lines.flatMap((line, top) =>
    line.flatMap((char, left) => {
      const isHistory = line.slice(left).join('').startsWith('├─ History')
      if (char !== '╭' && !isHistory) return []
      const right = line.indexOf(isHistory ? '┤' : '╮', left)
      const bottom = lines.findIndex((other, row) => row > top && other[left] !== '│')
      const rows = lines.slice(top + 1, bottom + 1).map((row) => row.slice(left, right + 1).join(''))
      expect(rows.pop(), frame).toMatch(
        /^╰(─ ▌ ran .* twice )?─+(↓ \d+ more─|( [↑↓] (\d+ lines?|more) )+─)?╯$|^├─ History .*─┤$/,
      )
      for (const row of rows) expect(row, frame).toMatch(/^│ .* │$/)
      return compact(rows.map((row) => row.slice(1, -1)).join(''))
    }),
  )
}

/** Also drops the Code tab's gutter mark, which repeats on each row of a wrapped line. */
const compact = (text: string) => text.replace(/[\s\p{M}▌╎]/gu, '')
