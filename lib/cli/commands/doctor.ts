import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import { statePath } from '../../course/workspace/workspace.ts'
import { writeFileAtomic } from '../../course/workspace/write-file-atomic.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import { wrapIndented } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { findEditor, noEditorMessage } from '../editor.ts'
import { locateWorkspace } from '../learner.ts'
import { openSandbox } from '../open-sandbox.ts'

/** What was found out about something. A `note` is worth knowing, and nothing fails for it. */
type Finding = { kind: 'ok' | 'note' | 'bad'; text: string }

export async function run({ context }: Invocation): Promise<number> {
  const examinations = [node, build, sandbox, workspace, editor, terminal, colour, signs]
  const findings: Finding[] = []
  for (const examine of examinations) {
    const finding = await examine(context)
    findings.push(finding)
    context.print(...linesOf(finding, context))
  }
  const bad = findings.filter(({ kind }) => kind === 'bad').length
  context.print('', bad === 0 ? allWell : notWell(bad))
  return bad === 0 ? 0 : 3
}

function linesOf({ kind, text }: Finding, { style: { width, paint } }: CliContext): string[] {
  switch (kind) {
    case 'ok':
      return wrapIndented(`${paint('good', 'ok    ')}  `, text, width)
    case 'note':
      return wrapIndented(`${paint('warn', 'note  ')}  `, text, width)
    case 'bad':
      return wrapIndented(`${paint('bad', 'not ok')}  `, text, width)
  }
}

async function node(): Promise<Finding> {
  const { engines } = JSON.parse(readFileSync(join(findPackageRoot(), 'package.json'), 'utf8'))
  const needed = engines.node.replace('>=', '')
  const newEnough = process.versions.node.localeCompare(needed, 'en', { numeric: true }) >= 0
  return newEnough
    ? { kind: 'ok', text: `Node ${process.versions.node}` }
    : { kind: 'bad', text: `Node ${process.versions.node} is too old. Install ${needed} or newer.` }
}

async function build(): Promise<Finding> {
  const dist = join(findPackageRoot(), 'dist')
  const needed = ['runner.cjs', join('types', 'gossip-workbench.d.ts')]
  const missing = needed.find((file) => !existsSync(join(dist, file)))
  return missing === undefined
    ? { kind: 'ok', text: `The workbench in ${findPackageRoot()} is whole.` }
    : { kind: 'bad', text: `${join(dist, missing)} is missing. Install the workbench again.` }
}

/** Runs a program of ours as a learner's is run. */
async function sandbox(context: CliContext): Promise<Finding> {
  const startedAt = context.now()
  try {
    const end = await runOnce(context)
    const took = Math.round(context.now() - startedAt)
    return end.kind === 'finished'
      ? { kind: 'ok', text: `A program was built and ran in the sandbox, in ${took} ms.` }
      : { kind: 'bad', text: `Programs do not run in the sandbox: ${JSON.stringify(end)}` }
  } catch (error) {
    return { kind: 'bad', text: `Programs do not run in the sandbox: ${String(error)}` }
  }
}

async function runOnce(context: CliContext): Promise<RunEnd> {
  const [root, sandbox] = [findPackageRoot(), openSandbox(context)]
  const [{ bundleProgram }, { loadGrader }, { buildSeededPlan }] = await Promise.all([
    import('../../runtime/sandbox/bundle.ts'),
    import('../../grading/grade/load-grader.ts'),
    import('../../grading/grade/planned-runs.ts'),
  ])
  const [task] = loadTrack(root).tasks
  if (task === undefined) throw new Error('there is no task')
  const bundled = await bundleProgram(solutionFile(task))
  if (bundled.kind === 'build-error') throw new Error(bundled.problem.message)
  const [scenario] = (await loadGrader(root, task)).scenarios
  if (scenario === undefined) throw new Error(`task ${task.number} has no scenario`)
  const ends: RunEnd[] = []
  await sandbox.run(bundled.bundle, [buildSeededPlan(scenario, 1)], ({ end }) => ends.push(end))
  const [end] = ends
  if (end === undefined) throw new Error('nothing came back')
  return end
}

async function workspace({ cwd }: CliContext): Promise<Finding> {
  const found = locateWorkspace(cwd)
  if (found === undefined) return { kind: 'note', text: noWorkspace }
  try {
    writeFileAtomic(found, statePath(found, 'tmp', 'doctor'), '', { durable: true })
    return { kind: 'ok', text: `The workspace ${found.folder} can be written to.` }
  } catch (error) {
    if (error instanceof UserError) return { kind: 'bad', text: error.message }
    throw error
  }
}

async function editor({ env }: CliContext): Promise<Finding> {
  const found = findEditor(env, process.platform)
  return found === undefined
    ? { kind: 'note', text: noEditorMessage }
    : { kind: 'ok', text: `Your editor is opened with: ${found}` }
}

async function terminal({ interactive, env }: CliContext): Promise<Finding> {
  if (!interactive) return { kind: 'note', text: env.CI ? underCi : noTerminal }
  const { columns, rows } = process.stdout
  const size = `The terminal has ${columns} columns and ${rows} lines.`
  return columns >= smallest.columns && rows >= smallest.rows
    ? { kind: 'ok', text: size }
    : { kind: 'note', text: `${size} Make it at least ${smallest.columns} by ${smallest.rows}.` }
}

const smallest = { columns: 40, rows: 12 }

async function colour({ style, env }: CliContext): Promise<Finding> {
  if (style.paint('good', 'x') !== 'x') return { kind: 'ok', text: 'Colour is on.' }
  const why =
    env.NO_COLOR || env.TERM === 'dumb' ? 'because you asked for none' : 'because this is no terminal'
  return { kind: 'ok', text: `Colour is off, ${why}.` }
}

async function signs({ style: { symbols } }: CliContext): Promise<Finding> {
  const { passed, failed, star } = symbols
  return {
    kind: 'ok',
    text: `Signs are drawn like this: ${passed} ${failed} ${star} ${symbols.shades.join('')}`,
  }
}

const allWell = 'Everything that the workbench needs is there.'
const notWell = (bad: number) => `${bad} of these ${bad === 1 ? 'needs' : 'need'} to be put right.`
const noWorkspace = 'There is no workspace in this folder or above it. `npx workbench start` makes one.'
const noTerminal =
  'This is no terminal that screens can be drawn on, so `npx workbench start` prints the list instead of opening the screens.'
const underCi = 'CI is set, so `npx workbench start` prints the list instead of opening the screens.'
