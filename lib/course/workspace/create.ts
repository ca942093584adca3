import { existsSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { localizeCommands } from '../launcher.ts'
import { allTasks, type Track } from '../track/load.ts'
import { withDiskErrors } from './disk-error.ts'
import { ensureFolder } from './ensure-folder.ts'
import { exampleTestFiles } from './example-test.ts'
import { ensureLaunchConfig } from './launch-config.ts'
import { nodeCryptoTypes } from './node-crypto-types.ts'
import { readme } from './readme.ts'
import { statePath, taskFilePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** `types` is the path of the learner API's .d.ts file, which is copied into the workspace. */
export type WorkspaceSource = { types: string }

/** Creates `folder` if needed and adds a stub for every task. Existing files are preserved. */
export function createWorkspace(folder: string, track: Track, source: WorkspaceSource): Workspace {
  const workspace = { folder: resolve(folder) }
  withDiskErrors(workspace.folder, () => ensureFolder(statePath(workspace)))
  ensureWorkspace(workspace, track, source)
  return workspace
}

/**
 * Updates the type declarations and adds missing files, such as stubs for new tasks. Never overwrites the learner's
 * files. Returns the added paths.
 */
export function ensureWorkspace(workspace: Workspace, track: Track, { types }: WorkspaceSource): string[] {
  refreshTypes(workspace, types)
  const files = [
    { path: join(workspace.folder, 'tsconfig.json'), text: () => tsconfig },
    { path: join(workspace.folder, 'README.md'), text: () => localizeCommands(readme) },
    { path: join(workspace.folder, '.gitignore'), text: () => gitignore },
    ...Object.entries(exampleTestFiles).map(([file, text]) => ({
      path: join(workspace.folder, file),
      text: () => text,
    })),
    ...allTasks(track).map((task) => ({
      path: taskFilePath(workspace, task),
      text: () => readFileSync(join(task.folder, 'stub.ts'), 'utf8'),
    })),
  ]
  const missing = files.filter(({ path }) => !existsSync(path))
  for (const { path, text } of missing) writeFileAtomic(workspace, path, text(), { durable: false })
  return [...missing.map(({ path }) => path), ...ensureLaunchConfig(workspace)]
}

export function refreshTypes(workspace: Workspace, source: string): void {
  writeDeclarations(workspace, 'gossip-workbench.d.ts', readFileSync(source, 'utf8'))
  writeDeclarations(workspace, 'node-crypto.d.ts', nodeCryptoTypes)
}

function writeDeclarations(workspace: Workspace, name: string, text: string): void {
  const path = statePath(workspace, 'types', name)
  if (withDiskErrors(path, () => existsSync(path) && readFileSync(path, 'utf8') === text)) return
  writeFileAtomic(workspace, path, text, { durable: false })
}

/** Lets an editor type-check programs without installing any packages. */
const tsconfig = `{
  "compilerOptions": {
    "target": "ESNext",
    "lib": ["ES2023"],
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

const gitignore = `node_modules/
.workbench/runs/
.workbench/tmp/
`
