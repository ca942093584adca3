// Grades a class on a local Slurm with docs/pipelines/slurm.sh, kills and requeues one job, and compares the merged report
// with a single run's. Needs bubblewrap and Debian's slurmctld, slurmd and slurm-client. Usage: npm run slurm -- [learners]
import assert from 'node:assert/strict'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { groupBy } from '../../../../lib/common/collections.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { ReportFolder } from '../../../../lib/extras/classroom/report-folder.ts'
import { LocalCluster, waitUntil } from './local-cluster.ts'

const root = findPackageRoot()
const classSize = Number(process.argv[2] ?? 200)
const shardCount = 4
const classArgs = ['submissions', '--task', '0.1', '--seed', '57', '--points', '0.1=10']
const folder = mkdtempSync(join(tmpdir(), 'workbench-slurm-'))
const killedShard = new ReportFolder(join(folder, `shards-${shardCount}/1`))

/** A Canvas export with namesakes and late submissions. */
function writeClass(): void {
  const examples = [
    'solution.ts',
    'variants/manual-reply.ts',
    'mistakes/missing-reply.ts',
    'mistakes/drops-falsy-values.ts',
  ]
  const programs = [
    ...examples.map((name) => readFileSync(join(root, 'solutions/0-warm-up/1-echo', name), 'utf8')),
    readFileSync(join(root, 'exercises/0-warm-up/1-echo/stub.ts'), 'utf8'),
    'export default (',
    '',
  ]
  mkdirSync(join(folder, 'submissions'))
  for (let id = 1; id <= classSize; id++) {
    const name = id % 10 === 0 ? 'smithjohn' : `learner${id}`
    const late = id % 9 === 0 ? '_LATE' : ''
    writeFileSync(
      join(folder, `submissions/${name}${late}_${id}_${1000 + id}_echo.ts`),
      programs[id % programs.length] ?? '',
    )
  }
}

/** Each entry has the record's name and modification time. */
function listSavedRecords(): string[] {
  const records = join(killedShard.path, 'graded')
  if (!existsSync(records)) return []
  const names = readdirSync(records, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.json'),
  )
  return names.map((name) => `${name} ${statSync(join(records, name)).mtimeMs}`)
}

async function gradeOnSlurm(cluster: LocalCluster): Promise<void> {
  await waitUntil('the node is idle', 60, () => cluster.run('sinfo', '--noheader', '--format=%T') === 'idle')
  console.log(cluster.run('sinfo', '--version'))
  console.log(
    cluster.run(
      'env',
      `SHARDS=${shardCount}`,
      'CPUS=1',
      'sh',
      join(root, 'docs/pipelines/slurm.sh'),
      ...classArgs,
    ),
  )
  // The array is this cluster's first job.
  const job = '1_1'
  const readField = (field: string) =>
    cluster.run('squeue', '--noheader', '--states=all', `--jobs=${job}`, `--Format=${field}`)
  await waitUntil(
    'shard 1 has saved some results',
    600,
    () => listSavedRecords().length >= classSize / shardCount / 4,
  )
  cluster.run('scontrol', 'requeue', job)
  await waitUntil('the job is pending again', 120, () => readField('State') === 'PENDING')
  const saved = listSavedRecords()
  const manifest = killedShard.readManifest()
  assert(manifest && !manifest.isFinished, 'The job finished before it was killed. Use a larger class.')
  console.log(`Killed and requeued job ${job} after ${saved.length} of ${manifest.entries.length} learners`)

  await waitUntil('all jobs have ended', 3600, () => cluster.isQueueEmpty())
  console.log(cluster.run('squeue', '--states=all', '--array', '--Format=JobArrayID,Name,State,RestartCnt'))
  assert.equal(readField('RestartCnt'), '1')
  const final = listSavedRecords()
  assert(
    saved.every((record) => final.includes(record)),
    'The requeued job rewrote saved results.',
  )
}

function compareReports(merged: string, single: string): void {
  const list = (report: string) =>
    readdirSync(report, { recursive: true, encoding: 'utf8' })
      // The manifest lists the submitted files in shard order.
      .filter((name) => name !== 'class.json' && statSync(join(report, name)).isFile())
      .sort()
  const names = list(single)
  assert.deepEqual(list(merged), names)
  for (const name of names)
    assert(readFileSync(join(merged, name)).equals(readFileSync(join(single, name))), `${name} differs.`)
  const csv = readFileSync(join(merged, 'grades.csv'), 'utf8').trim()
  const rows = papaparse.parse<{ verdict: string }>(csv, { header: true }).data
  assert.equal(rows.length, classSize)
  for (const [verdict, group] of groupBy(rows, (row) => row.verdict))
    console.log(`${verdict}: ${group.length}`)
  console.log(`The merged report equals a single run's: ${names.length} files are identical.`)
}

console.log(`Grading ${classSize} learners in ${folder}, which is kept if anything fails`)
writeClass()
mkdirSync(join(folder, 'bin'))
symlinkSync(join(root, 'dist/workbench.js'), join(folder, 'bin/workbench'))
const cluster = new LocalCluster(folder)
try {
  await gradeOnSlurm(cluster)
} finally {
  await cluster.stop()
}
cluster.run('workbench', 'class', ...classArgs, '--report', 'single')
compareReports(join(folder, 'report'), join(folder, 'single'))
rmSync(folder, { recursive: true })
