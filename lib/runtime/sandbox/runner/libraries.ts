import vm from 'node:vm'
import inspectorSource from 'virtual:inspector'
import nodeJsSource from 'virtual:node-js'
import type { LibraryLoader, LibraryName } from '../realm/bridge.ts'
import { realmScriptName } from '../script-names.ts'

const libraries = {
  inspector: { body: `${inspectorSource}\nreturn __inspector`, parameters: ['globalThis', 'URL'] },
  'node-js': { body: `${nodeJsSource}\nreturn __nodeJs`, parameters: [] },
}

/**
 * Compiles libraries in a realm on first use, which may be in the middle of a handler. Running a script there would
 * drain the realm's microtasks early, but compiling a function doesn't.
 */
export function createLibraryLoader(context: vm.Context): LibraryLoader {
  const compiled: { [Name in LibraryName]?: ReturnType<LibraryLoader> } = {}
  return (name) => {
    const { body, parameters } = libraries[name]
    const options = { parsingContext: context, filename: realmScriptName }
    compiled[name] ??= vm.compileFunction(body, parameters, options) as ReturnType<LibraryLoader>
    return compiled[name]
  }
}
