import path from 'node:path'
import { removeRestoredNames } from '../build/class-names.ts'
import type { ScriptBundle } from '../program/bundle.ts'
import { removeRealmMark } from '../program/global-state.ts'
import { locateScriptFrames } from '../program/script-frames.ts'
import type { ProgramKind } from './kind.ts'

/** What both kinds of script have in common. */
export const script: Omit<ProgramKind<ScriptBundle>, 'execution'> = {
  // The bundled code includes imports, but not comments or formatting.
  identify: ({ code }) => removeRestoredNames(removeRealmMark(code)),
  identifyBuild: ({ code, sourceMap }) => code + JSON.stringify(sourceMap),
  listSources: ({ sourceMap: { sources, sourcesContent } }) =>
    new Map(sources.map((file, index) => [file, sourcesContent[index] ?? ''])),
  locateFrames: locateScriptFrames,
  nameFile: (file) => path.basename(file),
  // The parsers are slow to load.
  prepareRecording: async (bundle, options) =>
    (await import('../recording/record-script.ts')).prepareScriptRecording(bundle, options),
}
