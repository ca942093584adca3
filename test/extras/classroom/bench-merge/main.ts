// Usage: npm run bench:merge -- [learners]

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempDisposableSync, readFileSync, statfsSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { chromium } from 'playwright-core'
import { formatBytes } from '../../../../lib/common/format.ts'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../../lib/course/track/solutions.ts'
import { isOptional } from '../../../../lib/course/track/task.ts'
import type { ClassManifest } from '../../../../lib/extras/classroom/records/records.ts'
import { isInShard } from '../../../../lib/extras/classroom/records/shard.ts'
import { ReportFolder } from '../../../../lib/extras/classroom/report-folder.ts'
import { formatMs, formatTarget, print } from '../../../bench/measure.ts'
import { findExecutable } from '../../../support/find-executable.ts'

const shardCount = 50
const maxMemoryBytes = 1e9
const diskBytesPerLearner = 3e6

/** Merges a synthetic class whose records are copies of real ones, and opens its overview in Chromium. */
async function benchMerge(root: string, classSize: number): Promise<void> {
  const { bavail, bsize } = statfsSync(tmpdir())
  const neededBytes = classSize * diskBytesPerLearner
  assert(bavail * bsize > neededBytes, `This benchmark needs ${formatBytes(neededBytes)} in ${tmpdir()}.`)
  const workbench = join(root, 'dist/workbench.js')
  using folder = mkdtempDisposableSync(join(tmpdir(), 'workbench-merge-'))
  const shards = writeShards(gradeSamples(workbench, folder.path), folder.path, classSize)
  measureMerge(workbench, folder.path, shards)
  const report = join(folder.path, 'report')
  for (const name of ['index.html', 'gradebook.csv', 'grades.csv', 'junit.xml'])
    print(name, formatBytes(statSync(join(report, name)).size))
  assert.equal(readFileSync(join(report, 'gradebook.csv'), 'utf8').trim().split('\n').length, classSize + 1)
  await openOverview(report)
}

/** Grades the solution and one mistake of each required task. */
function gradeSamples(workbench: string, folder: string): ReportFolder {
  for (const task of allTasks(loadTrack()).filter((task) => !isOptional(task))) {
    const [mistake = ''] = listPrograms(task, 'mistakes')
    cpSync(solutionFile(task), join(folder, `in/correct/${task.number}.ts`))
    cpSync(mistake, join(folder, `in/buggy/${task.number}.ts`))
  }
  execFileSync(process.execPath, [workbench, 'class', 'in', '--report', 'samples'], { cwd: folder })
  return new ReportFolder(join(folder, 'samples'))
}

/** A quarter of the records are the mistakes' reports, with their failing runs. Returns the shards' folders. */
function writeShards(samples: ReportFolder, folder: string, classSize: number): string[] {
  const template = samples.readManifest() as ClassManifest
  const tasks = template.tasks.map(({ task }) => task)
  const [correct = [], buggy = []] = ['name:correct', 'name:buggy'].map((id) =>
    samples.listAttempts(id).map((name) => samples.readAttempt(id, name)),
  )
  const everyone = Array.from({ length: classSize }, (_, id) => ({
    id: `canvas:${id}`,
    name: `learner${id}`,
    account: { platform: 'canvas' as const, id: String(id) },
    source: 'in',
    prefix: '',
    tasks,
  }))
  print('class', `${classSize} × ${tasks.length} tasks`, `in ${shardCount} shards`)
  return Array.from({ length: shardCount }, (_, index) => {
    const shard = {
      part: index + 1,
      of: shardCount,
      classSize,
      classHash: 'synthetic',
      source: 'in',
      tasks: template.tasks,
    }
    const entries = everyone.filter(({ id }) => isInShard(shard, id))
    const manifest: ClassManifest = {
      ...template,
      shard,
      entries,
      files: [],
      attempts: {},
      isFinished: false,
    }
    const report = new ReportFolder(join(folder, `shards/${shard.part}`))
    report.begin(manifest)
    for (const { id: learner, name, account } of entries)
      for (const column of tasks.keys()) {
        const record = (Number(account.id) + column) % 4 === 0 ? buggy[column] : correct[column]
        assert(record?.outcome.kind === 'graded', `A sample wasn't graded.`)
        const path = `${name}_${account.id}_1000_${record.task}.ts`
        report.addAttempt({ ...record, learner, inputs: [path] })
        manifest.files.push({ path, reason: 'unused', learner })
      }
    report.finish(manifest)
    return report.path
  })
}

function measureMerge(workbench: string, folder: string, shards: string[]): void {
  const meter = join(folder, 'meter.cjs')
  writeFileSync(
    meter,
    "process.on('exit', () => require('fs').writeFileSync('usage.json', JSON.stringify(process.resourceUsage())))",
  )
  const start = performance.now()
  execFileSync(
    process.execPath,
    ['--require', meter, workbench, 'class', 'merge', ...shards, '--report', 'report'],
    {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  )
  print('merge: elapsed time', formatMs(performance.now() - start))
  const usage: NodeJS.ResourceUsage = JSON.parse(readFileSync(join(folder, 'usage.json'), 'utf8'))
  print('merge: CPU time', formatMs((usage.userCPUTime + usage.systemCPUTime) / 1000))
  const peakBytes = usage.maxRSS * 1024
  print('merge: peak RSS', formatBytes(peakBytes), formatTarget(peakBytes < maxMemoryBytes, '1 GB'))
  if (peakBytes >= maxMemoryBytes) process.exitCode = 1
}

async function openOverview(report: string): Promise<void> {
  const executablePath = findExecutable('chromium', 'chromium-browser', 'google-chrome')
  assert(executablePath, 'Install Chromium to open the overview.')
  const browser = await chromium.launch({ executablePath })
  try {
    const page = await browser.newPage()
    page.setDefaultTimeout(120_000)
    const open = async (link: string, base: string) => {
      const start = performance.now()
      await page.goto(new URL(link, base).href)
      // A screenshot waits for layout and painting.
      await page.screenshot()
      print(`Chromium: ${link}`, formatMs(performance.now() - start))
    }
    await open('index.html', `${pathToFileURL(report)}/`)
    console.log((await page.locator('.summary span').allTextContents()).join(', '))
    for (const selector of ['#results a', '#learners .failed a']) {
      const links = page.locator(selector)
      if ((await links.count()) > 0) await open((await links.first().getAttribute('href')) ?? '', page.url())
    }
  } finally {
    await browser.close()
  }
}

await benchMerge(findPackageRoot(), Number(process.argv[2] ?? 10_000))
