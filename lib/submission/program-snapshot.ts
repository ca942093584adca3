// The source files that a grading's build was made from.

import { isUtf8 } from 'node:buffer'
import { dirname, relative, sep } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { readRegularFile } from '../course/workspace/disk-error.ts'
import { resolveLinks } from '../course/workspace/paths.ts'
import { listProgramSources } from '../course/workspace/program-sources.ts'
import { bundleProgram } from '../runtime/kinds/bundle.ts'
import type { BundleResult } from '../runtime/program/bundle.ts'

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
    // The build reports an unreadable file, if it needs that file.
    const bytes = readRegularFile(source)
    // Latin-1 has a character for every byte, so nothing is lost.
    return bytes ? { path: toPath(source), text: bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1') } : []
  })
}

export const isInPackage = (path: string): boolean => path.split('/').includes('node_modules')
