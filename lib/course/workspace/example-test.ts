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
    // In a clone, the workbench isn't in node_modules, so vitest would otherwise recompile it.
    server: { deps: { external: [/\\/dist\\//] } },
  },
}
`

/** Tests run in Node.js, whose globals must stay out of the programs' TypeScript project. */
const tsconfig = `{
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

/** The example test and its configuration, by path in the workspace. */
export const exampleTestFiles = {
  'tests/example.test.ts': exampleTest,
  'tests/tsconfig.json': tsconfig,
  'vitest.config.mjs': vitestConfig,
}
