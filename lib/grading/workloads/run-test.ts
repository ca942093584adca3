import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { extname, join, resolve } from 'node:path'
import { checkProgramFile, resolveGoMainFile } from '../../course/workspace/program-file.ts'
import type { RealTimeRunner } from '../../runtime/process/real-time-runner.ts'
import { resolveCommand } from '../../runtime/process/resolve-command.ts'
import type { SpawnCommand } from '../../runtime/process/subprocess.ts'
import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import { buildNative } from '../../runtime/sandbox/go/build.ts'
import type { Sandbox } from '../../runtime/sandbox/sandbox.ts'
import type { BuildError } from '../../runtime/sandbox/source-location.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { TimedTrace, Trace } from '../../simulator/trace/trace.ts'
import { findStormCutoff } from './message-storm.ts'

type TestContext = {
  cwd: string
  env: NodeJS.ProcessEnv
  forceRealTime: boolean
  openSandbox(): Sandbox
  openProcesses(command: SpawnCommand): RealTimeRunner
  showStatus(text: string): void
  onExit(cleanUp: () => void): void
}

/** `lateMs` is set only for real-time runs. */
type TestRunResult = Partial<TimedTrace> & { trace: Trace; file: string }

/** Runs a Maelstrom test in the simulator if possible, and as real processes otherwise. */
export async function runTest(argv: string[], plan: Plan, context: TestContext): Promise<TestRunResult> {
  const file = findSourceFile(argv, context)
  const { showStatus, forceRealTime } = context
  let lastSeconds = -1
  const onProgress = (ms: number) => {
    const seconds = Math.floor(ms / 1000)
    if (seconds !== lastSeconds) showStatus(`${seconds} of ${plan.until / 1000} s`)
    lastSeconds = seconds
  }
  showStatus(file?.endsWith('.go') ? 'Building' : 'Starting')
  try {
    if (file === undefined || forceRealTime) {
      const command = resolveCommand(file === undefined ? argv : await buildCommand(file, context), context)
      const [result] = await context.openProcesses(command).run([plan], { onProgress })
      return { ...(result as TimedTrace), file: file ?? argv.join(' ') }
    }
    const sandbox = context.openSandbox()
    const bundled = await bundleProgram(file)
    if (bundled.kind === 'build-error') throw toUserError(bundled.problem)
    const traces: Trace[] = []
    await sandbox.run(bundled.bundle, [plan], (trace) => traces.push(trace), {
      onProgress,
      findCutoff: (events, from) => findStormCutoff(events, from, plan),
    })
    return { trace: traces[0] as Trace, file }
  } finally {
    showStatus('')
  }
}

/** Returns the source file if the command is `<file>` or `node <file>` and the simulator supports its language. */
function findSourceFile(argv: string[], { cwd }: TestContext): string | undefined {
  const [path = '', ...extraArgs] = argv[0] === 'node' ? argv.slice(1) : argv
  const file = resolveGoMainFile(resolve(cwd, path))
  if (extraArgs.length > 0 || !existsSync(file) || !/^\.(go|[mc]?[jt]s)$/.test(extname(file)))
    return undefined
  checkProgramFile(file)
  return file
}

/** Returns the command that runs a source file as a process. Go and TypeScript are built first. */
async function buildCommand(file: string, { onExit }: TestContext): Promise<string[]> {
  if (file.endsWith('js')) return [process.execPath, file]
  const folder = mkdtempSync(join(tmpdir(), 'gossip-workbench-'))
  onExit(() => rmSync(folder, { recursive: true, force: true }))
  if (file.endsWith('.go')) {
    const program = join(folder, process.platform === 'win32' ? 'node.exe' : 'node')
    const problem = await buildNative(file, program)
    if (problem !== undefined) throw toUserError(problem)
    return [program]
  }
  const outfile = join(folder, 'node.mjs')
  const { build } = await import('esbuild')
  await build({
    entryPoints: [file],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    logLevel: 'silent',
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
  }).catch((error: Error) => {
    throw toUserError(error)
  })
  return [process.execPath, outfile]
}

const toUserError = ({ message, location }: BuildError) =>
  new UserError('build-error', location ? `The program doesn't build. ${message}` : message)
