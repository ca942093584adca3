import path from 'node:path'
import { resolveTask } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { solutionsFolder } from '../../course/track/solutions.ts'
import { resolveSubmission } from '../../course/workspace/submission.ts'
import { measureClusterSize, type ScalePoint } from '../../grading/grade/scale.ts'
import { loadGrader } from '../../grading/grader/load-grader.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderScaleChart, type ScaleSeries } from '../../ui/text/comparison/scale-chart.ts'
import type { Invocation } from '../command.ts'
import { openSandbox } from '../open-sandbox.ts'
import { createStatusLine } from '../status-line.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const { seed = 1, nodes: maxNodes = Number.POSITIVE_INFINITY } = options
  const task = resolveTask(name, context)
  const { scaling } = await loadGrader(findPackageRoot(), task)
  if (scaling === undefined)
    throw new UserError('no-scaling', `Task ${task.number} has no membership list to measure. Try task 5.1.`)
  const { plans, reference, detections } = scaling
  const sizes = scaling.sizes.filter((size) => size <= maxNodes)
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
        context.notify(
          points.length === 0
            ? `Your program can't be measured yet. For details: npx workbench grade ${task.number}`
            : `${program.title} failed with an error or hit a message or memory limit at ${size} nodes, so its chart stops early.`,
        )
        break
      }
      points.push(point)
    }
    if (points.length === 0) return 1
    series.push({ title: program.title, points })
  }
  if (options.json) context.printJson({ version: 1, task: task.number, seed, series })
  else context.print(...renderScaleChart(series, context.style))
  return 0
}
