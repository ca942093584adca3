import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { text } from 'node:stream/consumers'
import { spawn } from 'cross-spawn'
import { assertGoVersion } from '../../common/go-version.ts'
import { findExecutable } from '../process/find-executable.ts'
import { getGroupId, killGroupsSync, spawnGroup } from '../process/process-group.ts'

/** Go fails if it can't ask Git about the program's repository, as when another user owns that. */
export const skipVcs = '-buildvcs=false'

/** Not ENOENT, which any missing file has. */
export const notOnPath = 'GO_NOT_ON_PATH'

export function hasGoToolchain(): Promise<boolean> {
  return readGoSettings(tmpdir(), { GOTOOLCHAIN: 'local' }).then(
    () => true,
    () => false,
  )
}

const settingNames = [
  'GOROOT',
  'GOCACHE',
  'GOMODCACHE',
  'GOPROXY',
  'GOVERSION',
  'GOHOSTOS',
  'GOHOSTARCH',
] as const

export type GoSettings = Record<(typeof settingNames)[number], string>

/** Describes the toolchain that Go selects in `cwd`. Throws a UserError if it's too old. */
export async function readGoSettings(cwd: string, env: object = {}): Promise<GoSettings> {
  const json = await go(['env', '-json', ...settingNames], cwd, env).catch(async (error) => {
    // An older Go fails here if it can't download the version that go.mod names.
    assertGoVersion(await go(['version'], tmpdir(), { GOTOOLCHAIN: 'local' }))
    throw error
  })
  const settings: GoSettings = JSON.parse(json)
  assertGoVersion(settings.GOVERSION)
  return settings
}

export const wasmTarget = { GOOS: 'js', GOARCH: 'wasm' }

/**
 * Resolves to the command's stdout. A failure has `stderr`, or the code `notOnPath` if Go isn't installed. With `onExit`, Go
 * and its compilers are killed when the workbench exits.
 */
export async function go(
  args: string[],
  cwd: string,
  overrides: object,
  { timeoutMs, onExit }: { timeoutMs?: number; onExit?: (cleanUp: () => void) => void } = {},
): Promise<string> {
  const env = { ...process.env, ...overrides }
  // Windows would otherwise prefer a go.exe in `cwd`, which may be a submission's folder.
  const program = findExecutable('go', env)
  if (program === undefined) throw Object.assign(new Error("go isn't on the PATH."), { code: notOnPath })
  const child = (onExit ? spawnGroup : spawn)(program, args, {
    cwd,
    env,
    windowsHide: true,
    timeout: timeoutMs,
  }) as ChildProcessWithoutNullStreams
  // A group's ID may be reused after it has exited.
  onExit?.(() => child.exitCode === null && killGroupsSync([getGroupId(child)]))
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  if (code === 0) return stdout
  throw Object.assign(new Error(`go ${args.join(' ')} failed: ${stderr}`), { code, stderr })
}
