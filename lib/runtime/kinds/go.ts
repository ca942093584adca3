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
  },
  identify: ({ code, glue }) => `// Go\n${code}\n${glue}`,
  identifyBuild: ({ code }) => code,
  listSources: () => new Map(),
  locateFrames: locateGoFrames,
  prepareRecording: async () => undefined,
}

export async function buildForGo(file: string): Promise<BundleResult<GoBundle>> {
  return (await import('../build/go-build.ts')).buildGo(file)
}
