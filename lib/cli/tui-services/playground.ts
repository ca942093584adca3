import { existsSync, lstatSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { UserError } from '../../common/user-error.ts'
import { defaultSeed } from '../../course/track/default-seed.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import { isUntouchedStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { findProgramFile, hasBothLanguages } from '../../course/workspace/current-program.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { appendEntry } from '../../course/workspace/journal.ts'
import { getTaskProgress, readProgress } from '../../course/workspace/progress.ts'
import { getWorkspaceSubmission } from '../../course/workspace/submission.ts'
import { writeGeneratedFile } from '../../course/workspace/user-files.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import { recordAttack } from '../../playground/challenges/explain-attack.ts'
import { saveAttack } from '../../playground/challenges/saved-attacks.ts'
import { createSimulator } from '../../playground/challenges/search.ts'
import { serializePlanFile } from '../../playground/play/plan-file.ts'
import { addOpeningWrite } from '../../playground/play/requests.ts'
import { createPlaygroundPlan, preparePlanForPlayground } from '../../playground/play/setup.ts'
import { formatPath } from '../../render/format/text.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { addReplicaModel } from '../../rules/grader/replica-rules.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { Sandbox } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { PlaygroundServices, PlaygroundSetup } from '../../tui/kit/store/playground-services.ts'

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
    ? preparePlanForPlayground(addReplicaModel(run.plan, grader))
    : addOpeningWrite(grader, createPlaygroundPlan(grader, { seed, nodes }))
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
  return {
    async load(task, run) {
      const file = findProgramFile(workspace, task)
      // `getWorkspaceSubmission` would report the absolute path, but it says how to choose another program.
      if (existsSync(workspace.folder) && !existsSync(file) && !hasBothLanguages(workspace))
        throw new UserError(
          'no-file',
          `${formatPath(file, cwd)} doesn't exist. Restore the stub with \`npx workbench reset ${task.number}\`.`,
        )
      return loadPlayground(task, { ownFile: getWorkspaceSubmission(task, workspace).file, run })
    },
    async build(file) {
      const built = await bundleIfExists(file)
      if (built.kind === 'built') return { run: getSandbox().openLiveRun(built.bundle) }
      const { message, location } = built.error
      return { error: { message, line: location?.file === file ? location.line : undefined } }
    },
    start: (bundle) => getSandbox().openLiveRun(bundle),
    async loadChallenge(task, request) {
      const { loadChallenge } = await import('./challenge.ts')
      return loadChallenge(task, request, workspace, getSandbox())
    },
    simulate: (bundle, plan) => createSimulator(getSandbox(), bundle)(plan),
    recordAttack: (bundle, trace) => recordAttack(getSandbox(), bundle, trace),
    recordWin(task, { spec }, plan) {
      const { slug } = spec
      const id = { task: task.number, slug }
      const at = new Date().toISOString()
      saveAttack(workspace, id, plan, at)
      if (!getTaskProgress(readProgress(workspace), task).challenges?.includes(slug))
        appendEntry(workspace, { kind: 'challenge', ...id, at })
    },
    async save({ task, plan, file, isReference }) {
      const path = findUnusedPath(cwd, `play-${task.number}`)
      const name = formatPath(path, cwd)
      const text = serializePlanFile({ task: task.number, plan })
      // If the file has appeared in the meantime, only an identical one is replaced.
      writeGeneratedFile(path, text, text)
      if (isReference) return { file: name, command: `npx workbench play ${quoteForShell(name)} --reference` }
      const option =
        file === findProgramFile(workspace, task) ? '' : ` --file ${quoteForShell(formatPath(file, cwd))}`
      return { file: name, command: `npx workbench replay ${quoteForShell(name)}${option}` }
    },
  }
}

function findUnusedPath(folder: string, name: string): string {
  for (let number = 1; ; number++) {
    const path = join(folder, `${name}-${number}.plan.json`)
    if (!withDiskErrors(path, () => lstatSync(path, { throwIfNoEntry: false }))) return path
  }
}

/** The learner may delete or rename the file while the playground is open. */
async function bundleIfExists(file: string): ReturnType<typeof bundleProgram> {
  if (existsSync(file)) return bundleProgram(file)
  return { kind: 'build-error', error: { message: `${basename(file)} no longer exists.` } }
}
