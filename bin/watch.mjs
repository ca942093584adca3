#!/usr/bin/env node
// @ts-check
// `npm run watch -- 1.5`: builds, grades one task's example programs and runs its tests, whenever its files change.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, watch } from 'node:fs'
import path from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { resolvePackageBin, root } from './build/modules.mjs'

process.chdir(root)

const [task = ''] = process.argv.slice(2)
const folder = listFolders('exercises')
  .map((name) => path.relative('exercises', name))
  .find((name) => /^(\d+)-[^/\\]+[/\\](\d+)-[^/\\]+$/.exec(name)?.slice(1).join('.') === task)
if (folder === undefined) {
  console.error('Expected the number of a task, as in `npm run watch -- 1.5`.')
  process.exit(2)
}

const tests = path.join('test', 'exercises', folder)
const folders = [path.join('exercises', folder), path.join('solutions', folder), tests]

function listFolders(/** @type {string} */ parent) {
  const entries = readdirSync(parent, { recursive: true, withFileTypes: true })
  const children = entries.filter((entry) => entry.isDirectory())
  return [parent, ...children.map(({ parentPath, name }) => path.join(parentPath, name))]
}

/** On Linux, a recursive watcher loses a file that an editor replaces, so each folder gets its own. */
async function waitForChange() {
  const watchers = folders
    .filter(existsSync)
    .flatMap(listFolders)
    .map((name) => watch(name))
  await Promise.race(watchers.map((watcher) => once(watcher, 'change')))
  for (const watcher of watchers) watcher.close()
}

async function succeeds(/** @type {string[]} */ ...argv) {
  const [status] = await once(
    spawn(process.execPath, argv, { stdio: ['ignore', 'inherit', 'inherit'] }),
    'close',
  )
  return status === 0
}

async function testTask() {
  if (!(await succeeds('bin/build.mjs'))) return false
  const results = [
    await succeeds('dist/workbench.js', 'dev', 'check', '--task', task, '--seeds', '1', '--sample'),
    await succeeds(resolvePackageBin('vitest'), 'run', '--reporter=minimal', '--passWithNoTests', tests),
  ]
  return !results.includes(false)
}

for (;;) {
  // Watching starts first, so a save during the tests causes another round.
  const changed = waitForChange()
  console.log(`\nBuilding and testing task ${task}.`)
  console.log(`${(await testTask()) ? 'ok' : 'FAILED'}: task ${task}. Waiting for changes; Ctrl-C quits.`)
  await changed
  // An editor may save a file in several steps.
  await setTimeout(100)
}
