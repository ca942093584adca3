import { join } from 'node:path'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'

// Takes the place of lib/cli/open-sandbox.ts: all commands share one warm sandbox, which ends with this process.

let shared: Sandbox | undefined

export function openSandbox(): Sandbox {
  shared ??= new Sandbox(join(findPackageRoot(), 'dist'), 1)
  return shared
}

export function prewarmSandbox(): void {}
