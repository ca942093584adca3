import { UserError } from './user-error.ts'

const minMinorVersion = 27

export const supportedGo = `Go 1.${minMinorVersion} or later`
export const goInstallAdvice = `Install ${supportedGo} from https://go.dev/dl.`

/** Returns 27 for "go1.27.5", which may be part of a longer string, and NaN if there is no such version. */
export function parseGoMinorVersion(version: string): number {
  return Number(/\bgo1\.(\d+)/.exec(version)?.[1])
}

/** Throws a UserError if `version`, such as "go1.26.8", is too old. */
export function assertGoVersion(version: string): void {
  const minor = parseGoMinorVersion(version)
  if (minor < minMinorVersion)
    throw new UserError('old-go', `Go 1.${minor} is too old for the workbench. ${goInstallAdvice}`, 3)
}
