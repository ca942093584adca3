// @ts-check
// Exits with advice if Node.js is too old or a package is missing, so it must run on Node.js 12, without node_modules.
// Each script calls it, because ignore-scripts=true would skip a hook such as "pretest".
import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('..', import.meta.url))
const readJson = (/** @type {string} */ file) => JSON.parse(readFileSync(file, 'utf8'))
const { engines, dependencies, devDependencies } = readJson(`${root}package.json`)

const minNodeVersion = engines.node.replace('>=', '')
if (process.versions.node.localeCompare(minNodeVersion, 'en', { numeric: true }) < 0)
  fail(
    `Gossip Workbench needs Node ${minNodeVersion} or later, but this is Node ${process.versions.node}.\n` +
      'Install Node.js from https://nodejs.org, then run `npm ci`.',
  )

for (const [name, version] of Object.entries({ ...dependencies, ...devDependencies })) {
  const manifest = `${root}node_modules/${name}/package.json`
  // Our packages are pinned, so the scripts don't need any other.
  const isPinned = /^\d+\.\d+\.\d+$/.test(version)
  if (isPinned && !(existsSync(manifest) && readJson(manifest).version === version))
    fail(`The package ${name} ${version} isn't installed. Run \`npm ci\` in ${root}.`)
}

function fail(/** @type {string} */ message) {
  console.error(message)
  process.exit(1)
}
