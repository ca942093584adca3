import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { isInShard } from '../../lib/grading/class/shard.ts'
import { findExecutable } from '../support/find-executable.ts'
import { isWindows } from '../support/platform.ts'
import { createCleanEnv, createTempDir, executable } from './workbench.ts'

const shards = [1, 2, 3, 4, 5, 6, 7, 8]

/** A learner in the last shard; the other shards are empty. */
const learner = Array.from({ length: 200 }, (_, index) => `learner-${index}`).find((name) =>
  isInShard({ part: 8, of: 8 }, name),
) as string

/** The environment variables that each CI system sets for a job. Shards are numbered from 1. */
const pipelines: { [file: string]: (shard: number) => { [name: string]: string } } = {
  'github-actions.yml': () => ({}),
  'gitlab-ci.yml': (shard) => ({ CI_NODE_INDEX: `${shard}`, CI_NODE_TOTAL: '8' }),
  'kubernetes.yaml': (shard) => ({ JOB_COMPLETION_INDEX: `${shard - 1}` }),
}

it.for([
  ['github-actions.yml', 'check-jsonschema', '--builtin-schema=vendor.github-workflows', 'runs-on'],
  ['gitlab-ci.yml', 'check-jsonschema', '--builtin-schema=vendor.gitlab-ci', 'parallel'],
  ['kubernetes.yaml', 'kubernetes-validate', '--strict', 'completionMode'],
] as const)('%s matches its schema, and a typo is rejected', async ([file, checker, flag, key], { skip }) => {
  skip(findExecutable(checker) === undefined)
  const text = readFileSync(join(findPackageRoot(), 'docs', 'pipelines', file), 'utf8')
  const check = (text: string) =>
    promisify(execFile)(checker, [flag, file], { cwd: createTempDir({ [file]: text }) })
  await check(text)
  await expect(check(text.replace(`${key}:`, `${key}x:`))).rejects.toMatchObject({ code: 1 })
})

it.skipIf(isWindows).each(Object.entries(pipelines))(
  'the commands in %s grade a class in shards and merge them',
  async (file, getJobEnv) => {
    const text = readFileSync(join(findPackageRoot(), 'docs', 'pipelines', file), 'utf8')
    const [grade = '', merge = ''] = [
      /(?:- |run: )((?:npx )?workbench class submissions .*)/,
      /(npx workbench class merge .*)/,
    ].map((pattern) => pattern.exec(text)?.[1])
    const folder = createTempDir({ [`submissions/${learner}/1.1.ts`]: 'export default (' })
    const bin = join(folder, 'node_modules', '.bin')
    mkdirSync(bin, { recursive: true })
    symlinkSync(executable, join(bin, 'workbench'))
    const runShell = (command: string, env = {}) => {
      const path = `${bin}${delimiter}${process.env.PATH}`
      return promisify(execFile)('sh', ['-c', command], {
        cwd: folder,
        env: { ...createCleanEnv(), PATH: path, ...env },
      })
    }
    await Promise.all(
      shards.map((shard) =>
        runShell(
          grade.replaceAll(/\$\{\{ matrix.part }}/g, `${shard}`).replace(/^npx /, ''),
          getJobEnv(shard),
        ),
      ),
    )
    await runShell(merge)
    const rows = readFileSync(join(folder, 'report', 'grades.csv'), 'utf8').split('\n')
    expect(rows.slice(1).map((row) => row.split(',').slice(0, 3))).toEqual([
      [learner, '1.1', 'build-error'],
      [''],
    ])
  },
)
