// A workspace depends on a small package of its own, `.workbench/link`, which forwards to an installation. npm would
// prune an undeclared symlink, a declared path would put this machine in the lockfile, and `zip -r` would follow either
// one into our solutions. Only the package's `local/` folder names the installation, and Git ignores it.
import { dirname, join, relative, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { isInside } from './paths.ts'

export const linkName = 'gossip-workbench'
export const linkFolder = '.workbench/link'
export const linkScript = 'workbench.js'
export const linkCommands = ['gossip-workbench', 'workbench']

// Learners commit this manifest and script, so a change to either one can conflict between their branches.
const manifest = {
  name: linkName,
  version: '0.0.0',
  private: true,
  type: 'module',
  bin: Object.fromEntries(linkCommands.map((command) => [command, linkScript])),
  exports: { '.': './local/index.js', './testing': './local/testing.js' },
}

const script = `#!/usr/bin/env node
import { existsSync } from 'node:fs'

const { entry } = await import('./local/entry.js').catch(() => ({}))
if (entry && existsSync(entry)) {
  await import(entry)
} else {
  console.error(\`Can't find the workbench: it was moved, or this workspace was moved or cloned.
To link them again, run one of these in the workspace:
  node path/to/gossip-workbench/dist/workbench.js start
  gossip-workbench start    (after a global install)\`)
  process.exitCode = 3
}
`

/** Returns the package's files, by their path in it. Both folders must be real paths. */
export function renderLinkPackage(workspaceFolder: string, installation: string): Record<string, string> {
  const dist = join(installation, 'dist')
  // These are absolute, because pnpm copies the package to another depth. Node.js imports URLs, but TypeScript imports paths.
  const url = pathToFileURL(dist).href
  const types = `${dist.replaceAll(sep, '/')}/types`
  const reexport = (specifier: string) => `export * from ${JSON.stringify(specifier)}\n`
  return {
    'package.json': `${JSON.stringify(manifest, null, 2)}\n`,
    [linkScript]: script,
    'local/entry.js': renderEntry(workspaceFolder, installation),
    'local/index.js': reexport(`${url}/gossip-workbench.js`),
    'local/index.d.ts': reexport(`${types}/gossip-workbench.js`),
    'local/testing.js': reexport(`${url}/testing.js`),
    'local/testing.d.ts': reexport(`${types}/testing/api.js`),
  }
}

/** If the workspace is in or beside the project, the command still runs after both move, and then repairs the other paths. */
function renderEntry(workspaceFolder: string, installation: string): string {
  const [project = installation] = installation.split(`${sep}node_modules${sep}`)
  const entry = join(installation, 'dist', 'workbench.js')
  const urls = [pathToFileURL(entry).href]
  if (isInside(workspaceFolder, project) || dirname(workspaceFolder) === dirname(project)) {
    const path = relative(join(workspaceFolder, linkFolder, 'local'), entry)
    urls.unshift(path.split(sep).map(encodeURIComponent).join('/'))
  }
  return `import { existsSync } from 'node:fs'

const original = import.meta.url.replace(/node_modules\\/\\.pnpm\\/.*/, '${linkFolder}/local/')
export const entry = ${JSON.stringify(urls)}.map((url) => new URL(url, original)).find((url) => existsSync(url))
`
}
