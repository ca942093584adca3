import path from 'node:path'
import type { GoBundle } from './bundle.ts'
import type { SourceLocation } from './source-location.ts'

/** A Go stack frame has two lines: the function, then a tab and "file:line". */
export function locateGoFrames(stack: string, bundle: GoBundle): SourceLocation[] {
  const sourceRoot = `${bundle.sourceRoot}${path.sep}`
  return [...stack.matchAll(/^(?!created by )(\S+)\(.*\)\n\t(.+\.go):(\d+)/gm)]
    .filter(
      ([, , source = '']) => path.normalize(source).startsWith(sourceRoot) && !source.includes('/vendor/'),
    )
    .map(([, name = '', source = '', line]) => ({
      file: path.normalize(source),
      line: Number(line),
      column: 1,
      // "main.(*server).handle" becomes "main.server.handle".
      name: name.replace(/[()*]/g, ''),
    }))
}

/** The program's own functions in a stack trace from V8, innermost first. Go's linker writes punctuation as underscores. */
export function listGoFunctions(stack: string, { code }: GoBundle): string[] {
  const [, module = 'main'] = /\nmod\t(\S+)\t/.exec(atob(code)) ?? []
  const prefixes = ['main.', `${module.replace(/[^\w.]/g, '_')}_`]
  return [...stack.matchAll(/at \$?(\S+) \(wasm:/g)].flatMap(([, name = '']) => {
    const prefix = prefixes.find((candidate) => name.startsWith(candidate))
    // "main.__server_.handle" becomes "main.server.handle".
    return prefix ? name.slice(prefix === 'main.' ? 0 : prefix.length).replace(/\.__(\w+)_\./, '.$1.') : []
  })
}
