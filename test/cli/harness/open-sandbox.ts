import { join } from 'node:path'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'

// Replaces lib/cli/programs/open-sandbox.ts in the test bundle, so that all commands reuse one warm sandbox.

let shared: Sandbox | undefined

export function openSandbox(): Sandbox {
  shared ??= new Sandbox(join(findPackageRoot(), 'dist'), 1)
  return shared
}

export function openTestSandbox(): Sandbox {
  return openSandbox()
}

export function prewarmSandbox(): void {}
