import path from 'node:path'
import { loadGrader } from '../../grade/load-grader.ts'
import { measureSize, type ScalePoint } from '../../grade/scale.ts'
import { UserError } from '../../protocol/user-error.ts'
import { packageRoot } from '../../track/root.ts'
import { solutionsFolder } from '../../track/solutions.ts'
import { type ScaleSeries, scaleChart } from '../../view/comparison/scale-chart.ts'
import type { Call } from '../command.ts'
import { openSandbox } from '../open-sandbox.ts'
import { requestedTask } from '../requested-task.ts'
import { statusLine } from '../status-line.ts'
import { submissionOf } from '../submission.ts'

export async function run({ args: [name = ''], options, context }: Call): Promise<number> {
  const { seed = 1, nodes: most = Number.POSITIVE_INFINITY } = options
  const task = requestedTask(name, context)
  const { scaling } = await loadGrader(packageRoot(), task)
  if (scaling === undefined) throw new UserError('no-scaling', noScaling(task.number))
  const { plans, reference, detections } = scaling
  const sizes = scaling.sizes.filter((size) => size <= most)
  if (sizes.length === 0) throw new UserError('nodes', `--nodes must be at least ${scaling.sizes[0]}.`)
  const programs = [
    { title: 'Your program', plans, file: submissionOf(task, options.file, context).file },
    { ...reference, file: path.join(solutionsFolder(task), 'references', `${reference.program}.ts`) },
  ]
  const sandbox = openSandbox(context)
  const showStatus = statusLine(context)
  const series: ScaleSeries[] = []
  for (const program of programs) {
    const points: ScalePoint[] = []
    for (const size of sizes) {
      showStatus(`${program.title}: ${size} nodes`)
      const point = await measureSize({ ...program, detections, seed, sandbox }, size)
      showStatus('')
      context.signal.throwIfAborted()
      if (point === undefined) {
        context.say(points.length === 0 ? doesNotRun(task.number) : tooLarge(program.title, size))
        break
      }
      points.push(point)
    }
    if (points.length === 0) return 1
    series.push({ title: program.title, points })
  }
  if (options.json) context.print(JSON.stringify({ version: 1, task: task.number, seed, series }, null, 2))
  else context.print(...scaleChart(series, context.pen))
  return 0
}

const noScaling = (task: string) =>
  `Task ${task} keeps no membership list to measure. Try \`npx workbench scale 5.1\`.`
const doesNotRun = (task: string) =>
  `Your program can't be measured yet. \`npx workbench grade ${task}\` says why.`
const tooLarge = (title: string, size: number) =>
  `${title} threw an error or hit a limit on messages or memory with ${size} nodes, so its chart ends before that.`
