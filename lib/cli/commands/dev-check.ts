import { existsSync } from 'node:fs'
import { relative } from 'node:path'
import { allTasks, loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import { type DevCheckReport, runDevCheck } from '../../grading/grade/dev-check.ts'
import { graderFile } from '../../grading/grade/load-grader.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderConfusionMatrix } from '../../ui/text/confusion-matrix.ts'
import { pluralize, wrapIndented } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { openSandbox } from '../open-sandbox.ts'
import { requireTask } from '../resolve-task.ts'

/** Enough to catch what usually goes wrong while one writes a task. */
const fewSeeds = 3

export async function run({ options, context }: Invocation): Promise<number> {
  const { cwd, now, notify, print, signal } = context
  const root = findPackageRoot()
  const track = loadTrack(root)
  const tasks = options.task === undefined ? allTasks(track) : [requireTask(track, options.task, cwd)]
  const { seeds = fewSeeds } = options
  const unbuilt = tasks.find((task) => !existsSync(graderFile(root, task)))
  if (unbuilt !== undefined) throw new UserError('not-built', notBuilt(unbuilt))
  const report = await runDevCheck({
    root,
    sandbox: openSandbox(context),
    track,
    tasks,
    seeds,
    now,
    onProgram: (program) => notify(`Tried ${program}.`),
  })
  signal.throwIfAborted()
  if (options.json) print(JSON.stringify(report, null, 2))
  else print(...linesOf(report, root, context))
  return report.ok ? 0 : 1
}

/** A claim about a program, and whether it was proved. */
type Proof = { proved: boolean; claim: string; message: string }

function linesOf(report: DevCheckReport, root: string, { style }: CliContext): string[] {
  const { symbols, paint, width } = style
  const proofs = proofsOf(report, root)
  const lines = proofs.flatMap(({ proved, claim, message }) => {
    const sign = proved ? paint('good', symbols.passed) : paint('bad', symbols.failed)
    return [
      ...wrapIndented(`${sign} `, claim, width),
      ...(proved || message === '' ? [] : wrapIndented('    ', message, width)),
    ]
  })
  const proved = proofs.filter((proof) => proof.proved).length
  const matrices = report.confusion.flatMap((confusion) => ['', ...renderConfusionMatrix(confusion)])
  const hasSecondNames = report.confusion.some(({ rows }) => rows.some(({ named }) => named.length > 1))
  const legend = hasSecondNames ? ['', ...wrapIndented('', secondNames, width)] : []
  return [...lines, ...matrices, ...legend, '', `${proved} of ${proofs.length} proved.`]
}

const secondNames =
  'A 2 is a second name, which a learner reads as well. If the first explains it, list it in the "instead" of the first.'

function proofsOf(report: DevCheckReport, root: string): Proof[] {
  const { tasks, stubs, solutions, variants, mistakes, confusion } = report
  return [
    ...tasks.flatMap(({ task, complete, gaps }) =>
      complete
        ? { proved: true, claim: `${task}: nothing is missing`, message: '' }
        : gaps.map((gap) => ({ proved: false, claim: `${task}: ${gap}`, message: '' })),
    ),
    ...stubs.map(({ task, failed, asMeant, message }) => ({
      proved: failed && asMeant,
      claim: `${task}: the stub fails, as it is meant to`,
      message: failed ? message : 'it passes',
    })),
    ...[...solutions, ...variants].map(({ task, file, passed, seeds, message }) => ({
      proved: passed,
      claim: `${task}: ${relative(root, file)} passes with ${pluralize(seeds, 'seed')}`,
      message,
    })),
    ...mistakes.map(({ task, slug, failed, named, named_as, message }) => ({
      proved: failed && named,
      claim: `${task}: ${slug} fails and is named`,
      message: failed
        ? `it is named ${named_as.join(', ') || 'nothing'}: ${message}`
        : message || 'it passes',
    })),
    ...confusion.map(({ task, clear }) => ({
      proved: clear,
      claim: `${task}: no program is taken for another`,
      message: 'the table below shows which',
    })),
  ]
}

const notBuilt = ({ number }: Task) =>
  `The grader of task ${number} has not been compiled: run \`npm run build\` first, and again whenever you change it.`
