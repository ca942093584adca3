import { execFileSync } from 'node:child_process'
import { renameSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { inspectLink } from '../../../lib/course/workspace/link.ts'
import { setUpWorkspace } from '../../../lib/course/workspace/set-up.ts'
import { createCleanEnv, npm } from '../../package/npm.ts'
import { addFiles, createTempFolder } from '../track/exercises.ts'
import { it } from './fixture.ts'

it('keeps the link through pnpm install, and through a move of the enclosing clone', {
  timeout: 300_000,
}, async ({ workspace, root }) => {
  const tools = createTempFolder({ 'package.json': '{}' })
  await npm(tools, 'install', '--no-audit', 'pnpm@10.34.10')
  const pnpm = join(tools, 'node_modules/pnpm/bin/pnpm.cjs')
  const runNode = (cwd: string, ...args: string[]) =>
    execFileSync(process.execPath, args, { cwd, env: createCleanEnv(), encoding: 'utf8' })
  const importTesting = (cwd: string) => runNode(cwd, '-e', 'import("gossip-workbench/testing")')

  addFiles(root, { 'dist/workbench.js': 'console.log("cli")', 'dist/testing.js': 'console.log("testing")' })
  setUpWorkspace(workspace, root)
  runNode(workspace.folder, pnpm, 'install', '--offline', '--store-dir', join(tools, 'store'))
  expect(runNode(workspace.folder, pnpm, 'workbench')).toBe('cli\n')
  expect(importTesting(workspace.folder)).toBe('testing\n')
  expect(inspectLink(workspace, root)).toBe('linked')

  const moved = join(tools, 'moved')
  const folder = join(moved, 'learner')
  renameSync(root, moved)
  expect(runNode(folder, pnpm, 'workbench')).toBe('cli\n')
  expect(inspectLink({ folder }, moved)).toBe('broken')
  setUpWorkspace({ folder }, moved)
  expect(importTesting(folder)).toBe('testing\n')
})
