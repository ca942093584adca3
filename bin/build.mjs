#!/usr/bin/env node
// @ts-check
// Builds dist/, or says what the build lacks. This file must run without node_modules, and on Node.js 12.
import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

// npm 10 runs "prepare" despite `npm pack --ignore-scripts`, which would replace dist/ under the running tests.
if (process.env.npm_command === 'pack' && process.env.npm_config_ignore_scripts === 'true') process.exit()

const root = fileURLToPath(new URL('..', import.meta.url))
const readJson = (/** @type {string} */ file) => JSON.parse(readFileSync(file, 'utf8'))
const { engines, dependencies, devDependencies } = readJson(`${root}package.json`)

// npx may run "prepare" before `npx workbench`, and hides its errors. The command itself then says what's wrong.
if (process.env.npm_command === 'exec' && process.env.npm_lifecycle_event === 'prepare')
  process.on('exit', () => process.exit(0))

const minNodeVersion = engines.node.replace('>=', '')
if (process.versions.node.localeCompare(minNodeVersion, 'en', { numeric: true }) < 0)
  fail(
    `Gossip Workbench needs Node ${minNodeVersion} or later, but this is Node ${process.versions.node}.\n` +
      'Install Node.js from https://nodejs.org, then run `npm ci`.',
  )

for (const [name, version] of Object.entries({ ...dependencies, ...devDependencies })) {
  const manifest = `${root}node_modules/${name}/package.json`
  // Our packages are pinned, so the build doesn't need any other.
  const isPinned = /^\d+\.\d+\.\d+$/.test(version)
  if (isPinned && !(existsSync(manifest) && readJson(manifest).version === version))
    fail(`Can't build the workbench, because ${name} ${version} isn't installed. Run \`npm ci\` in ${root}.`)
}

import('./build/dist.mjs')

function fail(/** @type {string} */ message) {
  console.error(message)
  process.exit(1)
}
