// Compares the simulator with real processes.
// Usage: npm run agreement -- solutions|variants|mistakes [task or program…]
//        npm run agreement -- timing [--runs 5] [task…]
import path from 'node:path'
import { parseArgs } from 'node:util'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../../lib/course/track/solutions.ts'
import { Sandbox } from '../../../../lib/runtime/sandbox/sandbox.ts'
import { compareTiming } from './timing.ts'
import { compareVerdicts } from './verdicts.ts'

const root = findPackageRoot()
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '5' } },
})
const [kind = 'solutions', ...filters] = positionals
if (kind !== 'solutions' && kind !== 'variants' && kind !== 'mistakes' && kind !== 'timing')
  throw new Error(`Expected solutions, variants, mistakes or timing, but got "${kind}".`)
const isSelected = (name: string) => filters.length === 0 || filters.includes(name)
const tasks = allTasks(loadTrack(root))
const sandbox = new Sandbox(path.join(root, 'dist'), 1)
if (kind === 'timing') {
  const selected = tasks.filter(({ number }) => isSelected(number))
  if (!(await compareTiming(root, sandbox, selected, Number(values.runs)))) process.exitCode = 1
} else {
  for (const task of tasks) {
    for (const file of kind === 'solutions' ? [solutionFile(task)] : listPrograms(task, kind)) {
      const name = `${task.number}/${path.parse(file).name}`
      if (!isSelected(task.number) && !isSelected(name)) continue
      const cells = await compareVerdicts(root, sandbox, task, file, kind)
      process.stdout.write(`${[name, ...cells].join(' | ')}\n`)
    }
  }
}
sandbox.close()
