import { join } from 'node:path'
import { Sandbox } from '../../../lib/sandbox/sandbox.ts'
import { packageRoot } from '../../../lib/track/root.ts'

// Takes the place of lib/cli/open-sandbox.ts: all commands share one warm sandbox, which ends with this process.

let shared: Sandbox | undefined

export function openSandbox(): Sandbox {
  shared ??= new Sandbox(join(packageRoot(), 'dist'), 1)
  return shared
}

export function openAhead(): void {}
