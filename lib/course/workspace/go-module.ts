import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { spawnSync } from 'cross-spawn'
import { assertGoVersion, goInstallAdvice } from '../../common/go-version.ts'
import { UserError } from '../../common/user-error.ts'
import { goModuleFolder } from '../track/languages.ts'
import { readExerciseFile } from '../track/root.ts'
import { listAncestors, resolveLinks } from './paths.ts'
import type { Workspace } from './workspace.ts'

export const hasGoModule = ({ folder }: Workspace): boolean => existsSync(join(folder, goModuleFolder))

/** Throws a UserError unless this machine can build the Go stubs. */
export function assertGoInstalled(): void {
  const env = { ...process.env, GOTOOLCHAIN: 'local' }
  const { status, stdout } = spawnSync('go', ['version'], { cwd: tmpdir(), env, encoding: 'utf8' })
  if (status !== 0) throw new UserError('no-go', `\`go\` isn't on your PATH. ${goInstallAdvice}`, 3)
  assertGoVersion(stdout)
}

/** The files that the Go stubs need in order to build, by their path in the workspace `folder`. */
export function listGoModuleFiles(folder: string): Record<string, () => string> {
  // Go refuses to build a module that an enclosing go.work doesn't list. The nearest one counts.
  const isInGoWorkspace = listAncestors(resolveLinks(folder)).some((parent) =>
    existsSync(join(parent, 'go.work')),
  )
  return {
    [`${goModuleFolder}/go.mod`]: () => readExerciseFile('go/go.mod'),
    [`${goModuleFolder}/go.sum`]: () => readExerciseFile('go/go.sum'),
    ...(isInGoWorkspace && { [`${goModuleFolder}/go.work`]: () => 'go 1.27\n\nuse .\n' }),
  }
}
