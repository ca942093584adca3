import { readFileSync } from 'node:fs'
import path from 'node:path'
import vm from 'node:vm'
import inspectorSource from 'virtual:inspector'
import nodeJsSource from 'virtual:node-js'
import { realmScriptName } from '../program/script-names.ts'
import type { LibraryLoader, LibraryName } from '../realm/bridge.ts'

/** Supplied by the build. */
declare const distFolder: string

/** Read on first use. Embedding the packages would add 15 ms to the start of every runner. */
let packageSources: { [name: string]: string } | undefined

function getLibrary(name: LibraryName): { body: string; parameters: string[] } {
  if (name === 'inspector')
    return { body: `${inspectorSource}\nreturn __inspector`, parameters: ['globalThis', 'URL'] }
  if (name === 'node-js') return { body: `${nodeJsSource}\nreturn __nodeJs`, parameters: ['__host'] }
  packageSources ??= JSON.parse(readFileSync(path.join(distFolder, 'sandbox-packages.json'), 'utf8'))
  // In sloppy mode, a stack trace's call sites would reveal this function, which the realm's nodes share.
  const body = `'use strict';${packageSources?.[name]}`
  return { body, parameters: ['module', 'exports', 'require', 'process', 'global'] }
}

/**
 * Compiles libraries in a realm on first use, which may be in the middle of a handler. Running a script there would
 * drain the realm's microtasks early, but compiling a function doesn't.
 */
export function createLibraryLoader(context: vm.Context): LibraryLoader {
  const compiled: { [Name in LibraryName]?: ReturnType<LibraryLoader> } = {}
  return (name) => {
    if (compiled[name] === undefined) {
      const { body, parameters } = getLibrary(name)
      const options = { parsingContext: context, filename: realmScriptName }
      compiled[name] = vm.compileFunction(body, parameters, options) as ReturnType<LibraryLoader>
    }
    return compiled[name]
  }
}
