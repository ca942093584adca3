// @ts-check
// Builds dist/. The "prepare" script (`npm ci`, `npm pack`) passes --release, which omits the source maps.
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { buildCommandLine, buildFormulaParser, buildInspector, buildRunner } from './bundles.mjs'
import { buildDeclarations } from './declarations.mjs'
import { extraFileBuilders } from './extras.mjs'
import { collectThirdPartyLicenses } from './licenses.mjs'
import { bundlePackages, root, scriptMetafiles } from './modules.mjs'
import {
  computeSourceDigest,
  digestFile,
  isDistCurrent,
  selectCompiledSources,
  stampSources,
  stampsFile,
} from './source-digest.mjs'
import { buildTestingDeclarations } from './testing-declarations.mjs'

const { values } = parseArgs({ options: { release: { type: 'boolean' }, 'if-stale': { type: 'boolean' } } })
// npx runs "prepare" when it links a clone into its cache, before the first `npx workbench`.
const isStartedByNpx = values.release && process.env.npm_command === 'exec'
if ((values['if-stale'] || isStartedByNpx) && isDistCurrent(root)) process.exit()

const sourcemap = !values.release
const dist = path.join(root, 'dist')
// Computed first, so that an edit during the build leaves dist/ stale.
const stamps = stampSources(root)
const digest = computeSourceDigest(root, stamps)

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

const [commandLine, parser, runner, inspector, types, packages, extraFiles] = await Promise.all([
  buildCommandLine({ sourcemap }),
  buildFormulaParser({ sourcemap }),
  buildRunner({ sourcemap }),
  buildInspector({ sourcemap }),
  buildDeclarations(),
  bundlePackages(),
  Promise.all(extraFileBuilders.map((buildFile) => buildFile())),
])

/** @type {Map<string, string | Uint8Array>} */
const files = new Map()
for (const file of [commandLine, parser, runner, inspector].flatMap(({ outputFiles }) => outputFiles))
  files.set(file.path, file.contents)
files.set(
  path.join(dist, 'gossip-workbench.js'),
  '// Everything this package exports is a type.\nexport {}\n',
)
files.set(path.join(dist, 'workbench.js'), "#!/usr/bin/env node\nimport '../bin/workbench.mjs'\n")
files.set(path.join(dist, 'testing.js'), "import './check-node.js'\nexport * from './testing-api.js'\n")
// With DEV=true, Ink reads ../package.json relative to its chunk, and throws if it's missing.
files.set(path.join(dist, 'package.json'), '{ "type": "module" }\n')
files.set(path.join(dist, 'sandbox-packages.json'), packages)
for (const { name, contents } of extraFiles) files.set(path.join(dist, name), contents)
files.set(path.join(dist, 'types/gossip-workbench.d.ts'), types)
files.set(
  path.join(dist, 'THIRD-PARTY-LICENSES.txt'),
  await collectThirdPartyLicenses([
    commandLine.metafile,
    parser.metafile,
    runner.metafile,
    ...scriptMetafiles,
  ]),
)
for (const [file, text] of await buildTestingDeclarations()) files.set(path.join(dist, 'types', file), text)
// Last in the map, so that an interrupted build keeps the old stamps.
files.set(
  path.join(root, stampsFile),
  JSON.stringify(selectCompiledSources(stamps, commandLine.metafile.inputs)),
)
await rm(path.join(root, digestFile), { force: true })
await replaceDist(files)
await writeFile(path.join(root, digestFile), digest)
