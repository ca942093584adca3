import path from 'node:path'
import type { GoBundle } from './bundle.ts'
import type { SourceLocation } from './source-location.ts'

/** The frames in the learner's files. Each has two lines: the function, then a tab and "file:line". Go prints no column. */
export function locateGoFrames(stack: string, { sources }: GoBundle): SourceLocation[] {
  return [...stack.matchAll(/^(?!created by )(\S+)\(.*\)\n\t(.+\.go):(\d+)/gm)].flatMap(
    ([, name = '', printed = '', line]) => {
      const source = sources.find(({ stackPath }) => path.normalize(stackPath) === path.normalize(printed))
      // "example.com/kit.(*Set[...]).Add" becomes "kit.Set.Add".
      return source
        ? { file: source.file, line: Number(line), name: name.replace(/.*\/|[()*]|\[\.\.\.\]/g, '') }
        : []
    },
  )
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
