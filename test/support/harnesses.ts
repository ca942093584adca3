import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { build, type Plugin } from 'esbuild'
import type { TestProject } from 'vitest/node'
import { commandLineOptions } from '../../bin/build/bundles.mjs'
import { root } from '../../bin/build/modules.mjs'

declare module 'vitest' {
  interface ProvidedContext {
    /** The folder with cli.mjs, tui.mjs and slow-grading.mjs. */
    harnesses: string
  }
}

/** Bundles the CLI and terminal UI harnesses once, with the production build options. */
export default async function setup(project: TestProject): Promise<() => void> {
  // The output must be inside the repository to resolve the package root and esbuild.
  const cache = join(root, 'node_modules', '.cache')
  mkdirSync(cache, { recursive: true })
  const outdir = mkdtempSync(join(cache, 'harnesses-'))
  await build({
    ...commandLineOptions,
    outdir,
    write: true,
    outExtension: { '.js': '.mjs' },
    entryPoints: {
      cli: 'test/cli/harness/main.ts',
      tui: 'test/tui/harness/main.ts',
      'slow-grading': 'test/tui/harness/slow-grading.ts',
    },
    plugins: [...commandLineOptions.plugins, sharedSandbox],
  })
  project.provide('harnesses', outdir)
  return () => rmSync(outdir, { recursive: true, force: true })
}

const sharedSandbox: Plugin = {
  name: 'shared-sandbox',
  setup({ onResolve }) {
    onResolve({ filter: /\/open-sandbox\.ts$/ }, () => ({
      path: join(root, 'test/cli/harness/open-sandbox.ts'),
    }))
  },
}
