import { availableParallelism } from 'node:os'
import path from 'node:path'
import { defaultExclude, defineConfig } from 'vitest/config'
import { virtualSources } from './bin/build/bundles.mjs'
import { root } from './bin/build/modules.mjs'
import { sourceFiles, sourceFolders } from './bin/build/source-digest.mjs'
import { v8Flags } from './test/support/v8-flags.ts'

// Vitest keeps an inherited NODE_ENV, but React's production build lacks what the tests need.
process.env.NODE_ENV = 'test'

const slowTests = ['test/**/*.slow.test.{ts,tsx}']

/** `npm test` and `npm run test:slow` each pass a --mode. Without one, Vitest finds every test. */
const excludedByMode: Record<string, string[]> = { fast: slowTests, slow: ['**/!(*.slow).test.*'] }

/** These tests measure their own process's peak memory and count its children, so they can't share it. */
const attackTests = ['test/runtime/sandbox/attacks.slow.test.ts']

/** These tests share a process to reuse the warm runners in test/cli/in-process.ts. */
const harnessTests = [
  'test/{cli,tui}/**/*.test.{ts,tsx}',
  'test/extras/*/commands/**/*.test.ts',
  'test/course/workspace/{container,copy,last-save.slow,move,place}.test.ts',
]

/**
 * Each of these gets a process, because it mocks a module or builds large traces. A shared process keeps what each
 * file's tests refer to, and could exceed Node's 4 GB heap.
 */
const heavyTests = [
  'test/exercises/go-solutions.slow.test.ts',
  'test/grading/heavy/*.slow.test.ts',
  'test/runtime/build/go-build.slow.test.ts',
  'test/runtime/sandbox/heavy-runs.slow.test.ts',
  'test/testing/large-cluster.slow.test.ts',
]

/**
 * Node.js loads the engine itself, because Vite turns each use of an import into a getter call. The other folders need Vite
 * for JSX, JSON or virtual modules. `vi.mock` doesn't work on these files.
 */
const engineFiles = new RegExp(
  `^${RegExp.escape(path.join(root, 'lib').replaceAll(path.sep, '/'))}/(?!extras|cli|testing|tui|runtime/(runner|inspector))`,
)

/** Vitest can't see what dist/ and the harnesses import, so a change to any of these reruns every selected test. */
const bundledFiles = [...sourceFiles, `{${sourceFolders}}/**`, 'test/**/!(*.test.ts|*.test.tsx)']

export default defineConfig(({ mode }) => ({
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
    exclude: [...defaultExclude, ...(excludedByMode[mode] ?? [])],
    // The default leaves one core idle, but many of these tests mostly wait for child processes.
    maxWorkers: Math.max(2, availableParallelism()),
    // These only end a test that hangs, so they leave room for a slow machine that is also busy.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 60_000 } },
    env: {
      // Keeps output independent of where a test runs. test/package/tarball.slow.test.ts covers the detection.
      WORKBENCH_COMMAND: 'npx workbench',
      // Otherwise stderr would depend on how busy the machine is.
      WORKBENCH_PROGRESS_SECONDS: '0',
      // Fewer collections make Go's compiler about 13% faster.
      GOGC: '400',
      // With extra certificates, each Node.js process takes 80 ms longer to start. Only `npm install` needs them.
      NODE_EXTRA_CA_CERTS: '',
      REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '',
    },
    globalSetup: ['test/support/current-build.ts', 'test/support/folders.ts'],
    setupFiles: ['test/support/before-each-file.ts'],
    forceRerunTriggers: bundledFiles.map((glob) => path.join(root, glob).replaceAll(path.sep, '/')),
    // Node.js loads the built graders itself, so Vite can't serve a cached copy after a rebuild.
    server: { deps: { external: [/\/dist\/.*\.js$/] } },
    // Each project loads this file again, and would otherwise get the default mode.
    // Projects run in alphabetical order. The library's many short files come last, so no core idles at the end.
    projects: [
      // Without these flags, peak memory would mostly measure how much garbage this version of V8 tolerates.
      {
        extends: true,
        mode,
        test: {
          name: 'attacks',
          include: attackTests,
          execArgv: ['--heap-growing-percent=20', '--max-semi-space-size=4'],
        },
      },
      {
        extends: true,
        mode,
        test: {
          name: 'commands and screens',
          include: harnessTests,
          globalSetup: ['test/support/harnesses.ts'],
          server: { deps: { external: [engineFiles] } },
          isolate: false,
          execArgv: v8Flags,
        },
      },
      {
        extends: true,
        mode,
        test: {
          name: 'heavy library',
          include: heavyTests,
          execArgv: v8Flags,
        },
      },
      {
        extends: true,
        mode,
        test: {
          name: 'library',
          include: ['test/**/*.test.{ts,tsx}'],
          exclude: [...attackTests, ...heavyTests, ...harnessTests],
          server: { deps: { external: [engineFiles] } },
          // Isolation would load the engine again for each file. Tests must undo their mocks and fake timers.
          isolate: false,
          execArgv: v8Flags,
        },
      },
    ],
  },
}))
