import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { TestProject } from 'vitest/node'
import { virtualSources } from '../../bin/build/bundles.mjs'
import { root } from '../../bin/build/modules.mjs'
import { isDistCurrent } from '../../bin/build/source-digest.mjs'

declare module 'vitest' {
  interface ProvidedContext {
    /** Why the latest rebuild in watch mode failed, if it did. */
    buildError: string | undefined
  }
}

/** Rebuilds a stale dist/ before each run, because tests load the runner, the graders and the CLI from it. */
export default async function setup(project: TestProject): Promise<void> {
  // Every project inherits this file.
  if (!project.isRootProject()) return
  await buildIfStale()

  const { vitest } = project
  // Vitest reruns nothing when a file is deleted.
  if (vitest.config.watch) vitest.vite.watcher.prependListener('unlink', vitest.watcher.onFileChange)
  // A save during a build starts another rerun, whose build must finish last.
  let queue = Promise.resolve<string | undefined>(undefined)
  project.onTestsRerun(async () => {
    // Vite caches these bundles, and doesn't know their inputs.
    for (const id of virtualSources.keys()) vitest.invalidateFile(id)
    // Throwing here would end watch mode, so before-each-file.ts throws instead.
    queue = queue.then(buildIfStale).catch((error: Error) => error.message)
    project.provide('buildError', await queue)
  })
}

async function buildIfStale(): Promise<undefined> {
  if (isDistCurrent(root)) return
  const build = spawn(process.execPath, ['bin/build.mjs'], {
    cwd: root,
    stdio: ['ignore', 'inherit', 'inherit'],
  })
  const [status] = await once(build, 'close')
  if (status !== 0) throw new Error('dist/ is stale, and `npm run build` failed.')
}
