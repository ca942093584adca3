import { availableParallelism } from 'node:os'
import { defineConfig } from 'vitest/config'
import { virtualSources } from './bin/build/modules.mjs'

/** These tests spawn processes, measure resource use or take over the terminal, so each file runs in isolation. */
const processTests = [
  'e2e',
  'package',
  'runtime/process',
  'runtime/sandbox',
  'course/workspace',
  'testing',
].map((area) => `test/${area}/**/*.test.{ts,tsx}`)

/** These tests share a process to reuse the warm runners in test/cli/in-process.ts. */
const harnessTests = ['test/{cli,ui/terminal}/**/*.test.{ts,tsx}']

export default defineConfig({
  plugins: [
    {
      name: 'virtual-sources',
      resolveId: (id) => (virtualSources.has(id) ? id : undefined),
      load: (id) =>
        virtualSources
          .get(id)?.()
          .then((text) => `export default ${JSON.stringify(text)}`),
    },
  ],
  test: {
    // The default leaves one core idle, but many of these tests mostly wait for child processes.
    maxWorkers: Math.max(2, availableParallelism()),
    // Some tests install and run the whole package, possibly on slow machines.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Keeps output independent of where a test runs. test/package/tarball.test.ts covers the detection.
    env: { WORKBENCH_COMMAND: 'npx workbench' },
    globalSetup: ['test/support/folders.ts'],
    projects: [
      {
        extends: true,
        test: {
          name: 'commands and screens',
          include: harnessTests,
          globalSetup: ['test/support/harnesses.ts'],
          isolate: false,
        },
      },
      { extends: true, test: { name: 'with processes', include: processTests } },
      {
        extends: true,
        test: {
          name: 'pure',
          include: ['test/**/*.test.{ts,tsx}'],
          exclude: [...processTests, ...harnessTests],
          // These tests have no side effects, so isolation would only add load time.
          isolate: false,
        },
      },
    ],
  },
})
