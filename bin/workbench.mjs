#!/usr/bin/env node
// @ts-check
// The package's executable. It's outside dist/, so that it can report a missing build. Workspaces reach it
// through dist/workbench.js. Node.js 12 must be able to parse this file.
import { fileURLToPath } from 'node:url'

const minNodeVersion = 26
// Bun and Deno imitate Node.js, but lack the permission flags and vm contexts that the sandbox relies on.
const otherRuntime = ['Bun', 'Deno'].find((name) => name.toLowerCase() in process.versions)

if (otherRuntime || Number.parseInt(process.versions.node, 10) < minNodeVersion) {
  const runtime = otherRuntime || `Node ${process.versions.node}`
  console.error(`Gossip Workbench needs Node ${minNodeVersion} or later, but was started with ${runtime}.`)
  console.error('Install Node.js from https://nodejs.org, then start the workbench with it.')
  process.exitCode = 2
} else {
  // A command that never settles must not look like a pass.
  process.exitCode = 3
  start(process.argv.slice(2), process.env)
}

async function start(/** @type {string[]} */ argv, /** @type {NodeJS.ProcessEnv} */ env) {
  // chalk and Ink read only FORCE_COLOR, when a command first imports them. Child processes read NO_COLOR.
  if (env.NO_COLOR || env.TERM === 'dumb' || argv.includes('--no-color')) {
    env.NO_COLOR = '1'
    env.FORCE_COLOR = '0'
  }
  const { existsSync } = process.getBuiltinModule('node:fs')
  const root = fileURLToPath(new URL('..', import.meta.url))
  const entry = `${root}dist/workbench.js`
  const isClone = existsSync(`${root}lib`)
  if (isClone && !existsSync(entry)) return reportMissingBuild(root)

  /** @type {typeof import('../lib/cli/main.ts') | undefined} */
  const cli = await import(new URL('../dist/main.js', import.meta.url).href).catch((error) => {
    if (!isClone || error.code !== 'ERR_MODULE_NOT_FOUND') throw error
    reportMissingBuild(root)
  })
  if (cli) process.exitCode = await cli.main(argv, entry)
}

function reportMissingBuild(/** @type {string} */ root) {
  console.error("This version of the workbench isn't built yet.")
  // With ignore-scripts=true, `npm ci` doesn't build.
  console.error(
    `Run \`npm ci && npm run build\` in ${root}, then try again. That keeps your programs and progress.`,
  )
}
