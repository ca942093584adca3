// @ts-check
// Bundles and runs test/<name>/main.ts. Usage: node test/run.mjs <name> [args…]
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { build } from 'esbuild'
import { createRealmPlugins, root } from '../bin/build/modules.mjs'

const [name = '', ...args] = process.argv.slice(2)
const outfile = path.join(root, `node_modules/.cache/gossip-workbench/${path.basename(name)}.mjs`)
await build({
  absWorkingDir: root,
  entryPoints: [`test/${name}/main.ts`],
  outfile,
  bundle: true,
  platform: 'node',
  format: 'esm',
  packages: 'external',
  logLevel: 'warning',
  plugins: await createRealmPlugins(),
})
const argv = [...process.execArgv, outfile, ...args]
process.exitCode = spawnSync(process.execPath, argv, { stdio: 'inherit' }).status ?? 1
