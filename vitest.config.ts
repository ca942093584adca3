import { readdirSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { defaultExclude, defineConfig } from 'vitest/config'
import { root, virtualSources } from './bin/build/modules.mjs'
import { v8Flags } from './test/support/v8-flags.ts'

/** `npm run test:slow` runs the files whose paths match, and `npm test` runs all others. Add a file that takes over 5 s. */
const slowTests = [
  // Sweeps over many programs, screens or sessions.
  /\/(regressions|lessons|debrief-metrics|mutated-programs|explain\/explain|saved-sessions|any-screen|keymap|correct-programs|shipped-programs)\.test/,
  /\/(original-exercise\/|challenges\/|repair\/|journeys\/|result\/(layout|why))/,
  // Programs that attack the sandbox or run into its limits.
  /attacks|isolation\.test|realm-boundary|live-run|message-storm|untrusted-output|test-limits|\/heavy\/|large-cluster/,
  // Real terminals, browsers, shells, debuggers, Go and processes.
  /\/e2e\/|terminal\.test|accessibility|-page\.test|completion|inspect\.test|\bgo\.test|other-languages/,
  /real-time-runner|start-up|kill\.test/,
  // Installs, builds, whole classes and long searches.
  /tarball|launcher|dev-new|cli\/.*(\/class[-.]|packages|explore|fuzz|compare|lww-demo)|tuning\/debrief/,
]

/** bin/test.mjs sets TEST_SUITE. Without it, vitest finds every test. */
function listOtherSuite(suite = process.env.TEST_SUITE): string[] {
  if (suite !== 'fast' && suite !== 'slow') return []
  return readdirSync(path.join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .map((file) => `test/${file.replaceAll(path.sep, '/')}`)
    .filter((file) => /\.test\.tsx?$/.test(file))
    .filter((file) => slowTests.some((pattern) => pattern.test(file)) !== (suite === 'slow'))
}

/** These tests measure their own process's peak memory and count its children, so they can't share it. */
const isolatedTests = ['test/runtime/sandbox/attacks.test.ts']

/** These tests share a process to reuse the warm runners in test/cli/in-process.ts. */
const harnessTests = ['test/{cli,tui}/**/*.test.{ts,tsx}']

export default defineConfig({
  define: { distFolder: JSON.stringify(path.join(root, 'dist')) },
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
    exclude: [...defaultExclude, ...listOtherSuite()],
    // The default leaves one core idle, but many of these tests mostly wait for child processes.
    maxWorkers: Math.max(2, availableParallelism()),
    // Some tests install and run the whole package, possibly on slow machines.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    env: {
      // Keeps output independent of where a test runs. test/package/tarball.test.ts covers the detection.
      WORKBENCH_COMMAND: 'npx workbench',
      // Otherwise stderr would depend on how busy the machine is.
      WORKBENCH_PROGRESS_SECONDS: '0',
      // With extra certificates, each Node.js process takes 80 ms longer to start. Only `npm install` needs them.
      NODE_EXTRA_CA_CERTS: '',
      REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '',
    },
    globalSetup: ['test/support/folders.ts'],
    // Projects run in alphabetical order. The library's many short files come last, so no core idles at the end.
    projects: [
      { extends: true, test: { name: 'attacks', include: isolatedTests } },
      {
        extends: true,
        test: {
          name: 'commands and screens',
          include: harnessTests,
          globalSetup: ['test/support/harnesses.ts'],
          isolate: false,
          execArgv: v8Flags,
        },
      },
      {
        extends: true,
        test: {
          name: 'library',
          include: ['test/**/*.test.{ts,tsx}'],
          exclude: [...isolatedTests, ...harnessTests],
          // Isolation would load the engine again for each file. Tests must undo their mocks and fake timers.
          isolate: false,
          execArgv: v8Flags,
        },
      },
    ],
  },
})
