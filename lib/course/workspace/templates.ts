/** Node's default, which chrome://inspect also watches. */
export const defaultInspectorPort = 9229

/** A workspace gets copied to other machines, so this can't depend on how the workbench was installed here. */
const readme = `# Gossip Workbench

Each source file is your program for one task. The workbench restores missing
files and never overwrites your work. While a task is open in the workbench,
saving its file grades it.

## Install the workbench

The workbench isn't on npm, and a package there with a similar name isn't ours.
You need Node.js 26 or later, and the workbench's tarball. To make one, run
\`npm ci\` and \`npm pack\` in a clone of the workbench's repository. Then:

    npm install --global path/to/gossip-workbench-<version>.tgz

Inside that clone, or a project that has the tarball installed, skip that and
replace \`gossip-workbench\` below with \`npx --no-install workbench\`. If you
cloned or moved this folder, first link it to your installation:

    node path/to/gossip-workbench/dist/workbench.js start

## Commands

    gossip-workbench start        choose a task, read it, grade it
    gossip-workbench grade 1.1    grade your program for task 1.1
    gossip-workbench hint 1.1     show a hint
    gossip-workbench reset 1.1    back up your file and restart task 1.1

\`.workbench/\` holds your progress, recent runs, and type declarations for your
editor. Deleting it erases your progress. If you use Git, commit it too.

## Unit tests

\`tests/example.test.ts\` tests your program for task 1.5 on a simulated cluster,
so it fails until you solve that task. Run it from this folder:

    npx vitest run

That works as is if you run the workbench from a clone. Otherwise, first install vitest:

    npm install --save-dev vitest@5
`

/** Guards against a command that was copied from the guides while the workspace has no node_modules. */
const npmrc = `# The workbench isn't on npm. This stops npx from downloading an unrelated package.
yes=false
`

/** Lets an editor type-check programs without installing any packages. */
const tsconfig = `{
  "compilerOptions": {
    "target": "ESNext",
    "lib": ["ES2024"],
    "types": [],
    "module": "ESNext",
    "moduleResolution": "bundler",
    "moduleDetection": "force",
    "strict": true,
    "noEmit": true,
    "allowJs": true,
    "checkJs": false,
    "paths": { "gossip-workbench": ["./.workbench/types/gossip-workbench.d.ts"] }
  },
  "exclude": ["node_modules", "tests"],
  "include": ["**/*", ".workbench/types/*.d.ts"]
}
`

/** The program's script isn't a file in the workspace, so by default VS Code would ignore its source map. */
const launchConfig = `{
  "version": "0.2.0",
  "configurations": [
    {
      "name": "Attach to workbench replay --inspect",
      "type": "node",
      "request": "attach",
      "address": "127.0.0.1",
      "port": ${defaultInspectorPort},
      "autoAttachChildProcesses": false,
      "resolveSourceMapLocations": null,
      "skipFiles": ["<node_internals>/**", "**/node:*", "**/workbench:realm", "**/inspector.cjs"]
    }
  ]
}
`

/** docs/debugging.md shows the same test. */
const exampleTest = `import { createCluster } from 'gossip-workbench/testing'
import { expect, test } from 'vitest'

const file = new URL('../1-naive-broadcast/5-partition-healing.ts', import.meta.url)

test('a value written during a partition reaches every node after healing', async () => {
  const cluster = await createCluster({ file, nodes: 3, seed: 1 })
  await cluster.partition(['n1'], ['n2', 'n3'])
  await cluster.request('n1', { type: 'broadcast', message: 7 })
  await cluster.advance(2000)
  await cluster.heal()
  await cluster.advance(5000)
  for (const node of cluster.nodes) {
    const { messages } = await cluster.request(node, { type: 'read' })
    expect(messages, \`the values on \${node}\`).toEqual([7])
  }
})
`

/** Without its own config, vitest would use the one in a parent folder, such as a clone's. */
const vitestConfig = `export default {
  test: {
    // Grading a task or detecting an infinite loop takes several seconds.
    testTimeout: 60_000,
    // Tests don't import your programs, so watch mode can't tell which tests a change affects.
    forceRerunTriggers: ['**/*.{ts,js,go}'],
    // A linked workbench may be outside node_modules, so vitest would otherwise recompile it.
    server: { deps: { external: [/\\/dist\\//] } },
  },
}
`

/** Tests run in Node.js, whose globals must stay out of the programs' TypeScript project. */
const testTsconfig = `{
  "compilerOptions": {
    "target": "ESNext",
    "module": "ESNext",
    "moduleResolution": "bundler",
    "strict": true,
    "noEmit": true,
    "skipLibCheck": true
  }
}
`

/** The files that a workspace starts with, besides its stubs. The learner may edit them. */
export const workspaceFiles = {
  'README.md': readme,
  '.npmrc': npmrc,
  '.gitignore': 'node_modules/\n.workbench/runs/\n.workbench/tmp/\n',
  'tsconfig.json': tsconfig,
  '.vscode/launch.json': launchConfig,
  'tests/example.test.ts': exampleTest,
  'tests/tsconfig.json': testTsconfig,
  'vitest.config.mjs': vitestConfig,
}

/** The sandbox's `createHash`. Only a file without exports can declare a new module. */
export const nodeCryptoTypes = `declare module 'node:crypto' {
  interface Digest extends Uint8Array {
    toString(encoding?: 'hex' | 'base64'): string
    readUInt16BE(offset?: number): number
    readUInt32BE(offset?: number): number
    readUInt32LE(offset?: number): number
    readInt32BE(offset?: number): number
    readBigUInt64BE(offset?: number): bigint
  }

  interface Hash {
    update(data: string | ArrayBufferView): Hash
    copy(): Hash
    digest(): Digest
    digest(encoding: 'hex' | 'base64'): string
  }

  export function createHash(algorithm: 'md5' | 'sha1' | 'sha256'): Hash
}
`
