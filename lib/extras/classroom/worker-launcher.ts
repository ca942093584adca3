import { setMaxListeners } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import path from 'node:path'
import { isGoFile } from '../../common/language.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { getRunnerEnvironment } from '../../runtime/sandbox/runner-process.ts'
import { buildBubblewrapArgs, type Isolation, type Mounts } from './isolation/bubblewrap.ts'
import { type GoToolchain, prepareGoToolchain } from './isolation/go-toolchain.ts'
import { runWithBudget } from './isolation/run-with-budget.ts'
import { parseWorkerReply, type WorkerJob, type WorkerReply } from './worker-protocol.ts'

/** The totals for building, grading and rendering one submission. */
export const submissionBudget = {
  cpuSeconds: { script: 60, go: 300 },
  memoryMb: 2048,
  diskMb: 512,
  outputMb: 16,
}

/** `root` is a private copy of the submission, and `file` is relative to it. */
export type WorkerInput = { task: Task; seed: number; root: string; file: string; displayPath: string }

export type WorkerResult =
  | Exclude<WorkerReply, { kind: 'disk-full' }>
  /** `limit` is in seconds for the CPU, and otherwise in MB. */
  | { kind: 'over-budget'; resource: 'cpu' | 'memory' | 'disk' | 'output'; limit: number }
  | { kind: 'needs-go'; detail: string }

type LauncherOptions = {
  isolation: Isolation
  tempFolder: string
  cpuSeconds: number | undefined
}

/**
 * Grades each submission in a new worker process (lib/extras/classroom/commands/class/worker.ts),
 * which the submission is assumed to own.
 */
export class WorkerLauncher {
  readonly #options: LauncherOptions
  readonly #closing = new AbortController()
  #goToolchain: Promise<GoToolchain | Error> | undefined

  constructor(options: LauncherOptions) {
    this.#options = options
    // Every running worker listens, and Node.js warns about more than ten listeners.
    setMaxListeners(0, this.#closing.signal)
  }

  async run({ task, seed, root, file, displayPath }: WorkerInput): Promise<WorkerResult> {
    const { isolation, tempFolder } = this.#options
    const go = isGoFile(file) ? await this.#prepareGo(path.join(root, file), root) : undefined
    // Any learner can submit a Go file, so a machine without Go must not fail the whole run.
    if (go instanceof Error) return { kind: 'needs-go', detail: go.message.split('\n')[0] ?? '' }
    const { memoryMb, diskMb, outputMb } = submissionBudget
    const cpuSeconds = this.#options.cpuSeconds ?? submissionBudget.cpuSeconds[go ? 'go' : 'script']
    const grader = await loadGrader(findPackageRoot(), task)
    this.#closing.signal.throwIfAborted()

    const scratch = mkdtempSync(path.join(tempFolder, 'scratch-'))
    const isSandboxed = isolation.kind === 'bubblewrap'
    const paths = isSandboxed
      ? sandboxPaths
      : { workbench: findPackageRoot(), submission: root, temp: scratch }
    const job: WorkerJob = { task: task.number, seed, root: paths.submission, file, displayPath }
    const listMounts = () => ({ ...listWorkbenchMounts(), ...go?.mounts, [paths.submission]: root })
    const command = [
      ...(isSandboxed ? [isolation.executable, ...buildBubblewrapArgs(listMounts(), diskMb * 2 ** 20)] : []),
      process.execPath,
      ...workerFlags,
      path.join(paths.workbench, 'dist', 'class-worker.js'),
      JSON.stringify(job),
    ]
    const budget = {
      cpuMs: cpuSeconds * 1000,
      memoryBytes: memoryMb * 2 ** 20,
      outputBytes: outputMb * 2 ** 20,
      elapsedMs: 60_000 + 2 * cpuSeconds * 1000,
    }
    const env = {
      ...getRunnerEnvironment(),
      ...go?.env,
      TMPDIR: paths.temp,
      TEMP: paths.temp,
      TMP: paths.temp,
    }
    const run = await runWithBudget(command, budget, { cwd: scratch, env, signal: this.#closing.signal })
    await rm(scratch, { recursive: true, force: true, maxRetries: 3 })

    if (run.kind === 'failed') return run
    if (run.kind === 'over-budget')
      return { ...run, limit: { cpu: cpuSeconds, memory: memoryMb, output: outputMb }[run.resource] }
    const reply = parseWorkerReply(run.stdout, job, grader)
    if (reply.kind !== 'disk-full') return reply
    return isSandboxed
      ? { kind: 'over-budget', resource: 'disk', limit: diskMb }
      : { kind: 'failed', detail: 'it reported a full disk' }
  }

  /** Kills the running workers. */
  close(): void {
    this.#closing.abort()
  }

  async #prepareGo(file: string, root: string): Promise<GoToolchain | Error> {
    const { tempFolder, isolation } = this.#options
    this.#goToolchain ??= prepareGoToolchain(tempFolder, isolation).catch((error: Error) => error)
    const toolchain = await this.#goToolchain
    if (!(toolchain instanceof Error)) await toolchain.modules.addDependencies(file, root)
    return toolchain
  }
}

const sandboxPaths = { workbench: '/workbench', submission: '/submission', temp: '/tmp' }

/** A worker ends before V8's background threads and inlining pay off. */
const workerFlags = ['--single-threaded', '--no-turbo-inlining', '--min-semi-space-size=8']

/** Only these parts of the package: in a clone, the teacher's workspace and the class may be next to them. */
function listWorkbenchMounts(): Mounts {
  const esbuild = createRequire(import.meta.url).resolve('esbuild/package.json')
  const binary = `@esbuild/${process.platform}-${process.arch}`
  const own = ['package.json', 'dist', 'exercises', 'solutions']
  return {
    ...Object.fromEntries(own.map((name) => [`/workbench/${name}`, path.join(findPackageRoot(), name)])),
    '/workbench/node_modules/esbuild': path.dirname(esbuild),
    [`/workbench/node_modules/${binary}`]: path.dirname(
      createRequire(esbuild).resolve(`${binary}/package.json`),
    ),
  }
}
