// Entry point of the process that builds, grades and renders one submission for `class`. See WorkerLauncher.

import path from 'node:path'
import { isGoFile } from '../../../../common/language.ts'
import { allTasks, loadTrack } from '../../../../course/track/load.ts'
import { findPackageRoot } from '../../../../course/track/root.ts'
import { grade } from '../../../../grading/grade/grade.ts'
import { loadGrader } from '../../../../rules/grader/load-grader.ts'
import { bundleProgram } from '../../../../runtime/kinds/bundle.ts'
import type { BuildError } from '../../../../runtime/program/bundle.ts'
import { Sandbox } from '../../../../runtime/sandbox/sandbox.ts'
import { renderReportSection } from '../../../web/report-section.tsx'
import { findShippedMatch } from '../../copies/find-match.ts'
import { readShippedIndex } from '../../copies/shipped-index.ts'
import { hideSeed } from '../../hide-seed.ts'
import { confineImports } from '../../isolation/confine-imports.ts'
import type { WorkerJob, WorkerReply } from '../../worker-protocol.ts'

async function gradeJob(job: WorkerJob, sandbox: Sandbox): Promise<WorkerReply> {
  const { root, seed } = job
  const file = path.join(root, job.file)
  const inputs = new Set<string>()
  const onRead = (input: string) => inputs.add(path.relative(root, input))
  const bundled = isGoFile(file)
    ? await (await import('../../isolation/go-build.ts')).buildSubmittedGo(file, root, onRead)
    : await bundleProgram(file, confineImports(root, onRead))
  if (bundled.kind === 'missing-modules' || bundled.kind === 'disk-full') return bundled
  if (bundled.kind === 'missing-file' || (bundled.kind === 'build-error' && lacksImport(bundled.error)))
    return { kind: 'missing-file', detail: toDetail(bundled.error) }
  const task = allTasks(loadTrack()).find(({ number }) => number === job.task)
  if (task === undefined) throw new Error(`there is no task ${job.task}`)
  const grader = await loadGrader(findPackageRoot(), task)
  // With a stopped clock, the same program gets the same report on every machine.
  const graded = await grade({ task, grader, file, bundled, seed, sandbox, now: () => 0 })
  const report = { ...graded.report, file: job.displayPath }
  const section = renderReportSection({
    title: task.title,
    // The exercise's command would name the file by its path in the teacher's folder.
    report: { ...hideSeed(report), originalExercise: undefined },
    featuredRun: report.verdict === 'passed' ? undefined : graded.featuredRun,
    bundle: bundled.kind === 'built' ? bundled.bundle : undefined,
  })
  const match =
    bundled.kind === 'built'
      ? findShippedMatch(bundled.bundle, task, readShippedIndex(findPackageRoot()))
      : undefined
  return { kind: 'graded', report, section, match, inputs: [...inputs] }
}

/** Whether another upload could supply the import: it's a relative path or a package, not a URL or an absolute path. */
const lacksImport = ({ unresolvedImport, isUnsupported }: BuildError) =>
  unresolvedImport !== undefined && !isUnsupported && !/^(\w+:|\/)/.test(unresolvedImport)

const toDetail = ({ message }: { message: string }) => message.trim().replace(/\s+/g, ' ').slice(0, 500)

const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1, { isolatesNodes: true })
const reply = await gradeJob(JSON.parse(process.argv[2] ?? ''), sandbox).catch(
  (error: Error): WorkerReply => ({
    kind: 'failed',
    detail: toDetail(error),
  }),
)
sandbox.close()
process.stdout.write(JSON.stringify(reply), () => process.exit(0))
