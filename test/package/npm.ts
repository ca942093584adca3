import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

export const repository = fileURLToPath(new URL('../..', import.meta.url))

type Output = { stdout: string; stderr: string }

/** Runs npm in `folder`. Rejects on a nonzero exit code. */
export async function npm(folder: string, ...args: string[]): Promise<Output> {
  // vitest.config.ts hides the certificates from all other processes.
  const certificates = args[0] === 'install' && { NODE_EXTRA_CA_CERTS: process.env.REGISTRY_CA_CERTS }
  const options = { cwd: folder, env: { ...createCleanEnv(), ...certificates } }
  // On Windows npm is a batch file, which only a shell can run.
  return process.platform === 'win32'
    ? promisify(execFile)('npm', args, { ...options, shell: true })
    : promisify(execFile)('npm', args, options)
}

/** Removes the variables set by an outer `npm test`, which would point npm at the wrong project. */
export function createCleanEnv(): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env)
  return Object.fromEntries(inherited.filter(([name]) => !/^(npm_|INIT_CWD$|NODE_ENV$)/i.test(name)))
}
