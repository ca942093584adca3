import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { spawnSync } from 'cross-spawn'
import { UserError } from '../../common/user-error.ts'
import { goModuleFolder } from '../track/languages.ts'
import { readExerciseFile } from '../track/root.ts'
import { listAncestors, resolveLinks } from './paths.ts'

/** Throws a UserError unless this machine can build the Go stubs. */
export function assertGoInstalled(): void {
  const minor = readGoMinorVersion()
  if (minor >= 21) return
  const problem = minor === 0 ? "`go` isn't on your PATH" : `You have Go 1.${minor}`
  throw new UserError('no-go', `${problem}. Install Go 1.21 or later from https://go.dev/dl.`, 3)
}

/** The files that the Go stubs need in order to build, by their path in the workspace `folder`. */
export function listGoModuleFiles(folder: string): Record<string, () => string> {
  // From Go 1.22, each iteration of a loop has its own variables, but only if go.mod asks for that version.
  const getVersion = () => (readGoMinorVersion() === 21 ? 'go 1.21' : 'go 1.22.0')
  // Go refuses to build a module that an enclosing go.work doesn't list. The nearest one counts.
  const isInGoWorkspace = listAncestors(resolveLinks(folder)).some((parent) =>
    existsSync(join(parent, 'go.work')),
  )
  return {
    [`${goModuleFolder}/go.mod`]: () => readExerciseFile('go/go.mod').replace(/^go .*/m, getVersion()),
    [`${goModuleFolder}/go.sum`]: () => readExerciseFile('go/go.sum'),
    ...(isInGoWorkspace && { [`${goModuleFolder}/go.work`]: () => `${getVersion()}\n\nuse .\n` }),
  }
}

/** Returns 0 if Go doesn't run. */
function readGoMinorVersion(): number {
  const env = { ...process.env, GOTOOLCHAIN: 'local' }
  const { stdout } = spawnSync('go', ['version'], { cwd: tmpdir(), env, encoding: 'utf8' })
  return Number(/go1\.(\d+)/.exec(stdout ?? '')?.[1] ?? 0)
}
