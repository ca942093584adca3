import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Node's default, which chrome://inspect also watches. */
export const defaultInspectorPort = 9229

/** Adds VS Code's launch.json unless the workspace has one. Returns the added paths. */
export function ensureLaunchConfig(workspace: Workspace): string[] {
  const path = join(workspace.folder, '.vscode', 'launch.json')
  if (existsSync(path)) return []
  writeFileAtomic(workspace, path, launchConfig, { durable: false })
  return [path]
}

/** The program's script isn't a file in the workspace, so by default VS Code would ignore its source map. */
const launchConfig = `{
  "version": "0.2.0",
  "configurations": [
    {
      "name": "Attach to workbench replay --inspect",
      "type": "node",
      "request": "attach",
      "address": "127.0.0.1",
      "port": ${defaultInspectorPort},
      "autoAttachChildProcesses": false,
      "resolveSourceMapLocations": null,
      "skipFiles": ["<node_internals>/**", "**/node:*", "**/workbench:realm", "**/inspector.cjs"]
    }
  ]
}
`
