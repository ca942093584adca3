import { basename, dirname, join, resolve, sep } from 'node:path'
import { getLanguage, type Language } from '../../../common/language.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { getKind } from '../../../runtime/kinds/bundle.ts'
import type { Bundle } from '../../../runtime/program/bundle.ts'
import type { PageSource, PageStep } from '../player/run-data.ts'
import { clip } from './sampling.ts'

const maxLines = 600
const maxFiles = 4
/** As each language counts its lines. */
const lineBreaks: Record<Language, RegExp> = { ts: /\r\n|[\n\r\u2028\u2029]/, go: /\r?\n/ }

/** A page can be shared, so it never shows our programs. */
export const isShipped = (file: string) => file.startsWith(join(findPackageRoot(), 'solutions') + sep)

/**
 * The program's main file and the files that steps cite, except for reference solutions. The text comes from the
 * bundle and never from disk, so it's what ran.
 */
export function listPageSources(bundle: Bundle | undefined, steps: Pick<PageStep, 'source'>[]): PageSource[] {
  if (bundle === undefined) return []
  const sources = getKind(bundle).listSources(bundle)
  const citations = steps.flatMap(({ source }) => source ?? [])
  const files = new Set([basename(bundle.file), ...citations.map(({ file }) => file)])
  return [...files].slice(0, maxFiles).flatMap((file) => {
    const text = sources.get(file)
    if (!text || isShipped(resolve(dirname(bundle.file), file))) return []
    const lines = text.trimEnd().split(lineBreaks[getLanguage(file)])
    const cited = citations.find((citation) => citation.file === file)?.line ?? 0
    const start = Math.max(0, Math.min(cited - maxLines / 2, lines.length - maxLines))
    return [
      {
        file,
        note:
          lines.length > maxLines ? `Only ${maxLines} of the ${lines.length} lines are shown.` : undefined,
        firstLine: start + 1,
        lines: lines.slice(start, start + maxLines).map((line) => clip(line, 240)),
      },
    ]
  })
}
