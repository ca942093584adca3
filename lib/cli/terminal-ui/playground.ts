import { existsSync, lstatSync, readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { findPackageRoot } from '../../course/track/root.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import { isUntouchedStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { getWorkspaceSubmission } from '../../course/workspace/submission.ts'
import { writeGeneratedFile } from '../../course/workspace/user-files.ts'
import { taskFilePath, type Workspace } from '../../course/workspace/workspace.ts'
import { loadGrader } from '../../grading/grader/load-grader.ts'
import { serializePlanFile } from '../../grading/playground/plan-file.ts'
import { createPlaygroundPlan, preparePlanForPlayground } from '../../grading/playground/setup.ts'
import { defaultSeed } from '../../grading/submission/grade-submission.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Sandbox } from '../../runtime/sandbox/sandbox.ts'
import { quoteForShell } from '../../simulator/protocol/quote-for-shell.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { formatPath } from '../../ui/format/text.ts'
import type {
  PlaygroundExport,
  PlaygroundFormat,
  PlaygroundServices,
} from '../../ui/terminal/play/services.ts'
import type { PlaygroundSetup } from '../../ui/terminal/play/state.ts'

type SetupOptions = {
  ownFile: string | undefined
  isReference?: boolean
  nodes?: number | undefined
  seed?: number | undefined
  /** An existing plan, which opens paused at this time. */
  run?: { plan: Plan; at: number } | undefined
}

export async function loadPlayground(task: Task, options: SetupOptions): Promise<PlaygroundSetup> {
  const { ownFile, isReference = false, nodes, seed = defaultSeed, run } = options
  const grader = await loadGrader(findPackageRoot(), task)
  const plan = run
    ? preparePlanForPlayground(run.plan)
    : createPlaygroundPlan(grader, { seed, ...(nodes !== undefined && { nodes }) })
  const source = ownFile && withDiskErrors(ownFile, () => readFileSync(ownFile, 'utf8'))
  return {
    task,
    grader,
    plan,
    at: Math.min(run?.at ?? Infinity, plan.until),
    ownFile,
    referenceFile: solutionFile(task),
    isReference: isReference || ownFile === undefined,
    isStub: !run && source !== undefined && isUntouchedStub(source),
    isPlaying: !run,
    hasTraffic: false,
  }
}

export function createPlaygroundServices(
  workspace: Workspace,
  cwd: string,
  getSandbox: () => Sandbox,
): PlaygroundServices {
  async function renderPage({ task, plan, file, isReference }: PlaygroundExport): Promise<string> {
    const { renderPlaygroundPage } = await import('../../ui/html/playground-page.ts')
    const bundle = await requireBundle(file)
    const run = getSandbox().openLiveRun(bundle)
    const trace = await run.runTo(plan).finally(() => run.close())
    const title = `${task.number} ${task.title}`
    return renderPlaygroundPage({ title, trace, bundle: isReference ? undefined : bundle })
  }

  return {
    async load(task, run) {
      const file = taskFilePath(workspace, task)
      // `getWorkspaceSubmission` would report the absolute path.
      if (existsSync(workspace.folder) && !existsSync(file))
        throw new UserError(
          'no-file',
          `${formatPath(file, cwd)} doesn't exist. Restore the stub with \`npx workbench reset ${task.number}\`.`,
        )
      return loadPlayground(task, { ownFile: getWorkspaceSubmission(task, workspace).file, run })
    },
    async build(file) {
      const built = await bundleIfExists(file)
      if (built.kind === 'built') return { run: getSandbox().openLiveRun(built.bundle) }
      const { message, location } = built.problem
      return { problem: { message, line: location?.file === file ? location.line : undefined } }
    },
    async save(format, playground) {
      const { task, grader, plan, file } = playground
      const testsFolder = join(workspace.folder, 'tests')
      const isWorkspaceTest = format === 'test' && existsSync(testsFolder)
      const path =
        findUnusedStem(isWorkspaceTest ? testsFolder : cwd, `play-${task.number}`) + extensions[format]
      const name = formatPath(path, cwd)
      if (format === 'html') {
        writeNewFile(path, await renderPage(playground))
        return { file: name, command: undefined }
      }
      if (format === 'test') {
        const { exportVitestTest } = await import('../../grading/playground/export-test.ts')
        exportVitestTest({ task: task.number, grader, plan, programPath: file, testPath: path })
        const root = isWorkspaceTest ? relative(cwd, workspace.folder) : ''
        return {
          file: name,
          command: `npx vitest run ${quoteForShell(basename(path))}${root && ` --root ${quoteForShell(root)}`}`,
        }
      }
      writeNewFile(path, serializePlanFile({ task: task.number, plan }))
      if (playground.isReference)
        return { file: name, command: `npx workbench play ${quoteForShell(name)} --reference` }
      const option =
        file === taskFilePath(workspace, task) ? '' : ` --file ${quoteForShell(formatPath(file, cwd))}`
      return { file: name, command: `npx workbench replay ${quoteForShell(name)}${option}` }
    },
  }
}

const extensions: Record<PlaygroundFormat, string> = { plan: '.plan.json', test: '.test.ts', html: '.html' }

/** The stem must be free in every format, because a test may come with a plan file. */
function findUnusedStem(folder: string, name: string): string {
  const exists = (path: string) => withDiskErrors(path, () => lstatSync(path, { throwIfNoEntry: false }))
  for (let number = 1; ; number++) {
    const stem = join(folder, `${name}-${number}`)
    if (!Object.values(extensions).some((extension) => exists(stem + extension))) return stem
  }
}

/** If the file has appeared in the meantime, only an identical one is replaced. */
const writeNewFile = (path: string, text: string) => writeGeneratedFile(path, text, text)

/** The learner may delete or rename the file while the playground is open. */
async function bundleIfExists(file: string): ReturnType<typeof bundleProgram> {
  if (existsSync(file)) return bundleProgram(file)
  return { kind: 'build-error', problem: { message: `${basename(file)} no longer exists.` } }
}

async function requireBundle(file: string): Promise<Bundle> {
  const built = await bundleIfExists(file)
  if (built.kind === 'built') return built.bundle
  throw new UserError('build-error', `Can't export the run: ${built.problem.message}`)
}
