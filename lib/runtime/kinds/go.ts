import { formatSourcePath } from '../../common/file-name.ts'
import type { BundleResult, GoBundle } from '../program/bundle.ts'
import { locateGoFrames } from '../program/go-frames.ts'
import type { ProgramKind } from './kind.ts'

/** A Go Maelstrom node, compiled to WebAssembly. */
export const go: ProgramKind<GoBundle> = {
  execution: {
    usesStdio: true,
    slowdown: 50,
    stopsRunawaysEarly: true,
    skipsRepeatedShapes: true,
    skipsLimitRuns: true,
    hasGoroutines: true,
  },
  identify: ({ sourceHash }) => sourceHash,
  identifyBuild: ({ sourceHash }) => sourceHash,
  listSources: (bundle) =>
    new Map(bundle.sources.map(({ file, text }) => [formatSourcePath(file, bundle), text])),
  locateFrames: locateGoFrames,
  nameFile: formatSourcePath,
  prepareRecording: async (bundle, options) =>
    (await import('../recording/record-go.ts')).prepareGoRecording(bundle, options),
}

export async function buildForGo(file: string): Promise<BundleResult<GoBundle>> {
  return (await import('../build/go-build.ts')).buildGo(file)
}
