import { availableParallelism } from 'node:os'
import { defineConfig } from 'vitest/config'
import { realmSources } from './bin/build/modules.mjs'

/** Tests that start processes, measure their own or take the terminal: each file gets a process to itself. */
const withProcesses = ['e2e', 'package', 'runtime/process', 'runtime/sandbox', 'course/workspace'].map(
  (area) => `test/${area}/**/*.test.{ts,tsx}`,
)

/** Files of these share a process, and with it the warm runners of test/cli/in-process.ts. */
const withHarnesses = ['test/{cli,ui/terminal}/**/*.test.{ts,tsx}']

export default defineConfig({
  plugins: [
    {
      name: 'realms, for tests that run programs in their own process',
      resolveId: (id) => (realmSources.has(id) ? id : undefined),
      load: (id) =>
        realmSources
          .get(id)?.()
          .then((text) => `export default ${JSON.stringify(text)}`),
    },
  ],
  test: {
    // One core fewer, which is the default, would leave one of two, and many of these tests wait for processes.
    maxWorkers: Math.max(2, availableParallelism()),
    // Whole programs are started and installed in some tests, on slow machines too.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    globalSetup: ['test/support/folders.ts'],
    projects: [
      {
        extends: true,
        test: {
          name: 'commands and screens',
          include: withHarnesses,
          globalSetup: ['test/support/harnesses.ts'],
          isolate: false,
        },
      },
      { extends: true, test: { name: 'with processes', include: withProcesses } },
      {
        extends: true,
        test: {
          name: 'pure',
          include: ['test/**/*.test.{ts,tsx}'],
          exclude: [...withProcesses, ...withHarnesses],
          // Functions of their arguments leave nothing behind: a fresh process a file would only load all anew.
          isolate: false,
        },
      },
    ],
  },
})
