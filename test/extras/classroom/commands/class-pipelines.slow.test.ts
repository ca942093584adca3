import { execFile } from 'node:child_process'
import { readFileSync, symlinkSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { createCleanEnv, createTempDir, executable } from '../../../cli/workbench.ts'
import { hasBubblewrap, readCsv } from './class-fixtures.ts'

// `npm run slurm` tests the Slurm recipe on a real scheduler.
it.skipIf(!hasBubblewrap).each([
  { file: 'github-actions.yml', variable: 'PART', firstIndex: 1 },
  { file: 'kubernetes.yaml', variable: 'JOB_COMPLETION_INDEX', firstIndex: 0 },
])('the commands in $file grade a class in shards and merge them', async ({ file, variable, firstIndex }) => {
  const recipe = readFileSync(join(findPackageRoot(), 'docs/pipelines', file), 'utf8')
  const [grade = ''] = /workbench class submissions .*\\\n.*/.exec(recipe) ?? []
  const [merge = ''] = /workbench class merge .*/.exec(recipe) ?? []
  const cwd = createTempDir({ 'submissions/ada/1.1.ts': 'export default (' })
  symlinkSync(executable, join(cwd, 'workbench'))
  const env = { ...createCleanEnv(), PATH: cwd + delimiter + process.env.PATH, TASKS: '1.1 1.2', SEED: '7' }
  const runShell = (command: string, jobEnv = {}) =>
    promisify(execFile)('sh', ['-c', command], { cwd, env: { ...env, ...jobEnv } })
  for (let index = 0; index < 8; index++) await runShell(grade, { [variable]: String(firstIndex + index) })
  await runShell(merge)
  expect(readCsv(cwd, 'report/grades.csv').map(({ verdict }) => verdict)).toEqual(['build-error', 'missing'])
})
