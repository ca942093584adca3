import { globSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { build, type Plugin } from 'esbuild'
import type { TestProject } from 'vitest/node'
import { commandLineOptions } from '../../bin/build/bundles.mjs'
import { root } from '../../bin/build/modules.mjs'

declare module 'vitest' {
  interface ProvidedContext {
    /** The folder with cli.mjs, tui.mjs, slow-grading.mjs, and a script for each extra that has a harness.ts. */
    harnesses: string
  }
}

/** Bundles the CLI and terminal UI harnesses before each run, with the CLI's build options. */
export default async function setup(project: TestProject): Promise<() => void> {
  // The output must be inside the repository to resolve the package root and esbuild.
  const cache = join(root, 'node_modules', '.cache')
  mkdirSync(cache, { recursive: true })
  const outdir = mkdtempSync(join(cache, 'harnesses-'))
  const remove = () => rmSync(outdir, { recursive: true, force: true })
  await bundleHarnesses(outdir)
  project.provide('harnesses', outdir)
  let queue = Promise.resolve()
  project.onTestsRerun(() => {
    // Throwing would end watch mode. esbuild has printed the error, and tests fail without their harness.
    queue = queue.then(() => bundleHarnesses(outdir)).catch(remove)
    return queue
  })
  return remove
}

async function bundleHarnesses(outdir: string): Promise<void> {
  const extras = globSync('test/extras/*/harness.ts', { cwd: root }).map((file) => [
    basename(dirname(file)),
    file,
  ])
  await build({
    ...commandLineOptions,
    outdir,
    write: true,
    sourcemap: true,
    outExtension: { '.js': '.mjs' },
    entryPoints: {
      cli: 'test/cli/harness/main.ts',
      tui: 'test/tui/harness/main.ts',
      'slow-grading': 'test/tui/harness/slow-grading.ts',
      ...Object.fromEntries(extras),
    },
    plugins: [...commandLineOptions.plugins, sharedSandbox],
  })
}

const sharedSandbox: Plugin = {
  name: 'shared-sandbox',
  setup({ onResolve }) {
    onResolve({ filter: /\/open-sandbox\.ts$/ }, () => ({
      path: join(root, 'test/cli/harness/open-sandbox.ts'),
    }))
  },
}
