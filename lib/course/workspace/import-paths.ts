import { dirname, relative, resolve, sep } from 'node:path'
import { resolveLinks } from './paths.ts'

/*
 * Imports are matched as text because the bundler can't list them: it skips type-only imports, and gives up on a file
 * with a syntax error. A match in a comment does no harm.
 */
const importPattern =
  /(?<![\w$.])((?:from|import|(?:import|require)\s*\()\s*(?:\/\*.*?\*\/\s*)?(['"`]))([^\n]+?)(?=\2)/g

/** Returns the specifiers, such as "./retry.ts", that a TypeScript or JavaScript source imports. */
export function listImportPaths(source: string): string[] {
  return [...source.matchAll(importPattern)].map(([, , , specifier = '']) => specifier)
}

export function isRelativeImport(specifier: string): boolean {
  return /^\.\.?(\/|$)/.test(specifier)
}

/** Like the bundler, resolves a file's imports from its real location. */
export function getImportBase(file: string): string {
  return dirname(resolveLinks(file))
}

/** Rewrites the relative imports of a source that moves between folders, so that they name the same files. */
export function rebaseImports(source: string, fromFolder: string, toFolder: string): string {
  if (fromFolder === toFolder) return source
  return source.replace(importPattern, (match, prefix: string, _quote, specifier: string) => {
    if (!isRelativeImport(specifier)) return match
    const path = relative(toFolder, resolve(fromFolder, specifier)).replaceAll(sep, '/')
    return prefix + (isRelativeImport(path) ? path : `./${path}`)
  })
}
