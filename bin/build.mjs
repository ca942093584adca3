#!/usr/bin/env node
// @ts-check
// Builds dist/. The "prepare" script (`npm ci`, `npm pack`) passes --release, which omits the source maps.
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { buildCommandLine, buildInspector, buildRunner } from './build/bundles.mjs'
import { buildDeclarations } from './build/declarations.mjs'
import { buildFingerprints } from './build/fingerprints.mjs'
import { collectThirdPartyLicenses } from './build/licenses.mjs'
import { bundlePackages, root, scriptMetafiles } from './build/modules.mjs'
import { computeSourceDigest, digestFile } from './build/source-digest.mjs'
import { buildTestingDeclarations } from './build/testing-declarations.mjs'

// npm 10 runs "prepare" despite `npm pack --ignore-scripts`, which would replace dist/ under the running tests.
if (process.env.npm_command === 'pack' && process.env.npm_config_ignore_scripts === 'true') process.exit()

const { values } = parseArgs({ options: { release: { type: 'boolean' } } })
const sourcemap = !values.release
const dist = path.join(root, 'dist')
// Computed first, so that an edit during the build leaves dist/ stale.
const digest = computeSourceDigest(root)

/** Writes the new files before removing stale ones, so running processes never find a file missing. */
async function replaceDist(/** @type {Map<string, string | Uint8Array>} */ files) {
  for (const [file, contents] of files) {
    await mkdir(path.dirname(file), { recursive: true })
    await writeFile(file, contents, { mode: file === path.join(dist, 'workbench.js') ? 0o755 : 0o644 })
  }
  for (const entry of await readdir(dist, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name)
    if (entry.isFile() && !files.has(file)) await rm(file)
  }
}

const [commandLine, runner, inspector, types, packages, fingerprints] = await Promise.all([
  buildCommandLine({ sourcemap }),
  buildRunner({ sourcemap }),
  buildInspector({ sourcemap }),
  buildDeclarations(),
  bundlePackages(),
  buildFingerprints(),
])

/** @type {Map<string, string | Uint8Array>} */
const files = new Map()
for (const file of [...commandLine.outputFiles, ...runner.outputFiles, ...inspector.outputFiles])
  files.set(file.path, file.contents)
files.set(
  path.join(dist, 'gossip-workbench.js'),
  '// Everything this package exports is a type.\nexport {}\n',
)
// With DEV=true, Ink reads ../package.json relative to its chunk, and throws if it's missing.
files.set(path.join(dist, 'package.json'), '{ "type": "module" }\n')
files.set(path.join(dist, 'sandbox-packages.json'), packages)
files.set(path.join(dist, fingerprints.name), fingerprints.contents)
files.set(path.join(dist, 'types/gossip-workbench.d.ts'), types)
files.set(
  path.join(dist, 'THIRD-PARTY-LICENSES.txt'),
  await collectThirdPartyLicenses([commandLine.metafile, runner.metafile, ...scriptMetafiles]),
)
for (const [file, text] of await buildTestingDeclarations()) files.set(path.join(dist, 'types', file), text)
await rm(path.join(root, digestFile), { force: true })
await replaceDist(files)
await writeFile(path.join(root, digestFile), digest)
