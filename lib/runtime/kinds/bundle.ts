import { createHash } from 'node:crypto'
import path from 'node:path'
import { isGoFile } from '../../common/language.ts'
import { describeOversizedSource } from '../../common/source-size.ts'
import type { ExitSite } from '../../simulator/trace/event.ts'
import type { Confinement } from '../build/bundle-script.ts'
import type { Bundle, BundleResult } from '../program/bundle.ts'
import { builtInModuleNames } from '../program/node-js-names.ts'
import { formatFrame } from '../program/source-location.ts'
import { findPackageName } from '../program/unsupported.ts'
import { buildForGo, go } from './go.ts'
import type { ProgramKind } from './kind.ts'
import { buildForNodeApi, nodeApi } from './node-api.ts'
import { buildForNodeJs, mayReadStdin, nodeJs } from './node-js.ts'

const kinds: Record<Bundle['kind'], ProgramKind> = { 'node-api': nodeApi, 'node-js': nodeJs, go }

export function getKind({ kind }: Pick<Bundle, 'kind'>): ProgramKind {
  return kinds[kind]
}

/** Builds the learner's program, and so decides its kind. A script that reads stdin is a Maelstrom node. */
export async function bundleProgram(file: string, confinement?: Confinement): Promise<BundleResult> {
  const oversized = describeOversizedSource(file)
  if (oversized !== undefined) return { kind: 'build-error', error: { message: oversized } }
  if (isGoFile(file)) return buildForGo(file)
  const bundled = await buildForNodeApi(file, confinement)
  if (bundled.kind === 'built' && !mayReadStdin(bundled.bundle.code)) return bundled
  const withShim = await buildForNodeJs(file, confinement)
  // If both builds fail, don't report a module or a top-level await that the shim would have accepted.
  if (withShim.kind === 'build-error')
    return needsBuiltInModule(bundled) || withShim.error.needsRuntime ? withShim : bundled
  return mayReadStdin(withShim.bundle.code) ? withShim : bundled
}

function needsBuiltInModule(bundled: BundleResult): boolean {
  const name = bundled.kind === 'build-error' ? bundled.error.unresolvedImport : undefined
  return name !== undefined && builtInModuleNames.includes(name.replace(/^node:/, ''))
}

/** Hashes the program, or else its build error. */
export function hashBundle(bundled: BundleResult): string {
  const text =
    bundled.kind === 'built' ? getKind(bundled.bundle).identify(bundled.bundle) : bundled.error.message
  const prefix = bundled.kind === 'built' && bundled.bundle.kind === 'go' ? goSourcesPrefix : ''
  return prefix + createHash('sha256').update(text).digest('hex').slice(0, 16)
}

const goSourcesPrefix = 'go-'

/** Whether a saved hash proves that the program has changed. For Go, only another hash of its sources can. */
export function hasChangedSince(savedHash: string, bundled: BundleResult): boolean {
  const hash = hashBundle(bundled)
  return hash !== savedHash && (savedHash.startsWith(goSourcesPrefix) || !hash.startsWith(goSourcesPrefix))
}

/** Maps a raw stack trace to the learner's source files and drops all other frames. */
export function resolveStack(rawStack: string, bundle: Bundle): ExitSite {
  const frames = getKind(bundle).locateFrames(rawStack, bundle)
  if (frames[0] === undefined) return { stack: '' }
  const { file, line, column } = frames[0]
  const stack = frames.map(formatFrame).join('\n')
  const packageName = findPackageName(path.relative(path.dirname(bundle.file), file))
  return {
    stack,
    location: { file: getKind(bundle).nameFile(file, bundle), line, ...(column !== undefined && { column }) },
    ...(packageName && { packageName }),
  }
}
