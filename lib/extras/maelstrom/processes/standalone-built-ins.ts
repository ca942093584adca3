import { readFileSync } from 'node:fs'
import path from 'node:path'
import vm from 'node:vm'
import { enableStagedBuiltIns, stagedBuiltIns } from '../../../runtime/program/staged-built-ins.ts'
import type { LibraryLoader } from '../../../runtime/realm/bridge.ts'
import { installNewerBuiltIns } from '../../../runtime/realm/newer-built-ins.ts'

/** Gives this process the sandbox's newer built-ins, so that a program that passes there also runs here. */
export function installStandaloneBuiltIns(distFolder: string): void {
  let sources: { [name: string]: string } | undefined
  installNewerBuiltIns((name) => {
    sources ??= JSON.parse(readFileSync(path.join(distFolder, 'sandbox-packages.json'), 'utf8'))
    return vm.compileFunction(`'use strict';${sources?.[name]}`, [
      'module',
      'exports',
    ]) as ReturnType<LibraryLoader>
  })
  if ('rawJSON' in JSON) return
  // It's too late for the flags to affect this realm, so it borrows from a new one.
  enableStagedBuiltIns()
  const context = vm.createContext()
  for (const [owner, names] of stagedBuiltIns) {
    const properties = Object.getOwnPropertyDescriptors(vm.runInContext(owner, context))
    for (const name of names) Object.defineProperty(vm.runInThisContext(owner), name, properties[name] ?? {})
  }
}
