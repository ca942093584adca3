#!/usr/bin/env node
// @ts-check
// Builds dist/. Runs as the "prepare" script and as part of `npm test`.
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { buildCommandLine, buildInspector, buildRunner } from './build/bundles.mjs'
import { buildDeclarations } from './build/declarations.mjs'
import { buildFingerprints } from './build/fingerprints.mjs'
import { collectThirdPartyLicenses } from './build/licenses.mjs'
import { bundlePackages, root, scriptMetafiles } from './build/modules.mjs'
import { buildTestingDeclarations } from './build/testing-declarations.mjs'

const dist = path.join(root, 'dist')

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
  buildCommandLine(),
  buildRunner(),
  buildInspector(),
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
await replaceDist(files)
