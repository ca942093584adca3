// Tests the graders with buggy programs. Exits with 1 if one passes that no reviewer has explained.
import path from 'node:path'
import { Command, Option } from 'commander'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { selectTasks } from '../support/select-tasks.ts'
import { defects } from './defects/index.ts'
import { auditDefects } from './matrix/audit.ts'
import { auditEdits } from './one-edit/audit.ts'
import { auditTables } from './one-edit/tables.ts'

const command = new Command('npm run mutants --')
  .argument('[tasks...]', 'task numbers (default: all)')
  .addOption(
    new Option('--only <kind>', 'run only the defect matrix or the one-edit mutants').choices([
      'matrix',
      'edits',
    ]),
  )
  .addOption(new Option('--defects <names>', 'a comma-separated list').implies({ only: 'matrix' }))
  .addOption(
    new Option('--runs', "list all runs that catch each defect, and each run's cost").implies({
      only: 'matrix',
    }),
  )
  .option('--tables <count>', 'instead, compare Table with Why on this many mutants of each task', Number)
  .option('--seed <n>', 'the grading seed; only the results of seed 1 are recorded', Number, 1)
  .parse()
const options = command.opts<{
  only?: string
  defects?: string
  runs?: boolean
  tables?: number
  seed: number
}>()
const { only, seed, tables, runs: runsAll = false } = options
if (!Number.isSafeInteger(seed) || seed < 0) command.error('--seed must be a whole number.')
if (tables !== undefined && !(tables >= 2)) command.error('--tables must be at least 2.')
const findDefect = (name: string) =>
  defects.find((defect) => defect.name === name) ?? command.error(`There is no defect "${name}".`)
const selected = options.defects?.split(',').map(findDefect) ?? defects
const records = seed === 1

const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)
try {
  let unreviewed = 0
  for (const task of selectTasks(command.args)) {
    if (tables !== undefined) {
      unreviewed += await auditTables(sandbox, task, { seed, count: tables })
      continue
    }
    if (only !== 'edits')
      unreviewed += await auditDefects(sandbox, task, { defects: selected, seed, records, runsAll })
    if (only !== 'matrix') unreviewed += await auditEdits(sandbox, task, { seed, records })
  }
  if (unreviewed > 0) process.exitCode = 1
} finally {
  sandbox.close()
}
