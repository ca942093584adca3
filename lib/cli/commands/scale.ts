import path from 'node:path'
import { findPackageRoot } from '../../course/track/root.ts'
import { solutionsFolder } from '../../course/track/solutions.ts'
import { loadGrader } from '../../grading/grade/load-grader.ts'
import { measureClusterSize, type ScalePoint } from '../../grading/grade/scale.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderScaleChart, type ScaleSeries } from '../../ui/text/comparison/scale-chart.ts'
import type { Invocation } from '../command.ts'
import { openSandbox } from '../open-sandbox.ts'
import { resolveTask } from '../resolve-task.ts'
import { createStatusLine } from '../status-line.ts'
import { resolveSubmission } from '../submission.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const { seed = 1, nodes: most = Number.POSITIVE_INFINITY } = options
  const task = resolveTask(name, context)
  const { scaling } = await loadGrader(findPackageRoot(), task)
  if (scaling === undefined) throw new UserError('no-scaling', noScaling(task.number))
  const { plans, reference, detections } = scaling
  const sizes = scaling.sizes.filter((size) => size <= most)
  if (sizes.length === 0) throw new UserError('nodes', `--nodes must be at least ${scaling.sizes[0]}.`)
  const programs = [
    { title: 'Your program', plans, file: resolveSubmission(task, options.file, context).file },
    { ...reference, file: path.join(solutionsFolder(task), 'references', `${reference.program}.ts`) },
  ]
  const sandbox = openSandbox(context)
  const showStatus = createStatusLine(context)
  const series: ScaleSeries[] = []
  for (const program of programs) {
    const points: ScalePoint[] = []
    for (const size of sizes) {
      showStatus(`${program.title}: ${size} nodes`)
      const point = await measureClusterSize({ ...program, detections, seed, sandbox }, size)
      showStatus('')
      context.signal.throwIfAborted()
      if (point === undefined) {
        context.notify(points.length === 0 ? doesNotRun(task.number) : tooLarge(program.title, size))
        break
      }
      points.push(point)
    }
    if (points.length === 0) return 1
    series.push({ title: program.title, points })
  }
  if (options.json) context.print(JSON.stringify({ version: 1, task: task.number, seed, series }, null, 2))
  else context.print(...renderScaleChart(series, context.style))
  return 0
}

const noScaling = (task: string) =>
  `Task ${task} keeps no membership list to measure. Try \`npx workbench scale 5.1\`.`
const doesNotRun = (task: string) =>
  `Your program can't be measured yet. \`npx workbench grade ${task}\` says why.`
const tooLarge = (title: string, size: number) =>
  `${title} threw an error or hit a limit on messages or memory with ${size} nodes, so its chart ends before that.`
