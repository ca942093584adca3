import { mapValues } from 'es-toolkit/object'
import type { ScriptBundle } from '../program/bundle.ts'
import type { PreparedRecording, RecordingOptions } from '../program/probe-api.ts'
import { tryParsing } from '../program/syntax-tree.ts'
import { instrument } from './instrument.ts'
import { outlineSource } from './outline-source.ts'
import { resolveCalls } from './resolve-calls.ts'
import { tagSyntax } from './tag-syntax.ts'

/** A script is recorded with an instrumented copy. Returns undefined if it doesn't parse. */
export function prepareScriptRecording(
  bundle: ScriptBundle,
  { auditsWrites, stubs }: RecordingOptions,
): PreparedRecording | undefined {
  const instrumented = tryParsing(() => instrument(bundle, { auditsWrites }))
  if (instrumented === undefined) return undefined
  const { code, sources } = instrumented
  return {
    program: { kind: bundle.kind, code },
    resolve: (calls) => ({
      sources,
      outlines: mapValues(sources, (text) => outlineSource(text)),
      tagged: {
        stubs: stubs.map(tagSyntax),
        sources: mapValues(sources, (text) => tagSyntax(text).split('\n')),
      },
      calls: resolveCalls(calls, instrumented, bundle),
    }),
  }
}
