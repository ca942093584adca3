// The source files that a grading's build was made from.

import { isUtf8 } from 'node:buffer'
import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, relative, sep } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { resolveLinks } from '../course/workspace/paths.ts'
import { listProgramSources } from '../course/workspace/program-sources.ts'
import { bundleProgram } from '../runtime/build/bundle.ts'
import type { Bundle, BundleResult } from '../runtime/program/source-location.ts'

/** `path` is relative to the main file's folder, with forward slashes. In a list, the main file comes first. */
export type SourceFile = { path: string; text: string }

/** Builds a program, and returns its files too. If the learner saves one during the build, it builds again. */
export async function buildWithSources(
  file: string,
): Promise<{ bundled: BundleResult; sources: SourceFile[] }> {
  const sources = readSources(file)
  const bundled = await bundleProgram(file)
  return isDeepStrictEqual(sources, readSources(file)) ? { bundled, sources } : buildWithSources(file)
}

function readSources(file: string): SourceFile[] {
  const folder = dirname(resolveLinks(file))
  const toPath = (source: string) => relative(folder, source).replaceAll(sep, '/')
  const local = listProgramSources(file).filter((source) => !isInPackage(toPath(source)))
  return [...new Set([file, ...local].map(resolveLinks))].flatMap((source) => {
    const text = readText(source)
    return text === undefined ? [] : [{ path: toPath(source), text }]
  })
}

/** Returns undefined for anything but a readable file. The build reports that, if it needs the file. */
function readText(file: string): string | undefined {
  try {
    if (!statSync(file).isFile()) return undefined
    const bytes = readFileSync(file)
    // Latin-1 has a character for every byte, so nothing is lost.
    return bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1')
  } catch {
    return undefined
  }
}

/** The learner's files in a source map, which lacks Go files and files that have only types. */
export function listMappedSources(
  file: string,
  { sources, sourcesContent }: Bundle['sourceMap'],
): SourceFile[] {
  const isGenerated = ({ path, text }: SourceFile) =>
    /^([\w-]+:|<)/.test(path) || text.endsWith('__exported(program)')
  const isMain = ({ path }: SourceFile) => Number(path === basename(file))
  return sources
    .map((path, index) => ({ path, text: sourcesContent[index] ?? '' }))
    .filter((source) => !isGenerated(source) && !isInPackage(source.path))
    .sort((a, b) => isMain(b) - isMain(a))
}

const isInPackage = (path: string): boolean => path.split('/').includes('node_modules')
