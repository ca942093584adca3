import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'

declare module 'vitest' {
  interface ProvidedContext {
    /** The parent of all temporary test folders. Removed after the last test. */
    folders: string
  }
}

export default function setup(project: TestProject): () => void {
  const folders = realpathSync(mkdtempSync(join(tmpdir(), 'gossip-workbench-cli-')))
  project.provide('folders', folders)
  return () => rmSync(folders, { recursive: true, force: true })
}
