import { type RunEnd, unsupportedFeatureLabel } from '../../simulator/trace/event.ts'
import { futureFunctionNames, injectedGlobalNames, unsupportedGlobalNames } from './node-js-names.ts'
import { findRuntimeOfFeature, type OtherRuntime } from './other-runtimes.ts'

/** The innermost npm package on a file's path. */
export function findPackageName(file: string): string | undefined {
  return /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file.replaceAll('\\', '/'))?.[1]
}

export function describeUnsupported(
  feature: string,
  packageName: string | undefined,
  runtime?: OtherRuntime,
): string {
  const neededBy = packageName === undefined ? '' : `, and the package "${packageName}" needs it`
  if (futureFunctionNames.includes(feature))
    return `${feature} isn't available in the sandbox or in Node.js 26${neededBy}. Do without it`
  const how =
    runtime === undefined
      ? 'as a real process, with `test --real` or `grade --real`'
      : `under ${runtime}, with --bin`
  return `${feature} isn't available in the sandbox${neededBy}. Do without it, or run a stdin/stdout node ${how}`
}

/** Explains the end of a simulated run, if the cause was a limit of the sandbox rather than a bug in the program. */
export function explainUnsupportedEnd(
  end: RunEnd,
): { message: string; runtime: OtherRuntime | undefined } | undefined {
  if (end.kind !== 'threw') return undefined
  const feature = end.while === unsupportedFeatureLabel ? end.error : findMissingFeature(end.error)
  if (feature === undefined) return undefined
  const runtime = findRuntimeOfFeature(feature)
  return { message: describeUnsupported(feature, end.packageName, runtime), runtime }
}

/** V8 and esbuild throw these errors, and Node.js reports an unhandled rejection, so their text is all that we have. */
function findMissingFeature(error: string): string | undefined {
  if (error.startsWith('EvalError: Code generation')) return 'code generation (`eval` or `new Function`)'
  if (/^TypeError: .*\.toTemporalInstant is not a function/.test(error)) return 'Temporal'
  const [, callee = ''] = /^TypeError: (?:globalThis\.)?([\w.]+) is not a function/.exec(error) ?? []
  if (futureFunctionNames.includes(callee)) return callee
  if (/\. Recovering from that with `process\.on\('\w+'\)`$/.test(error)) return error
  const [, name = ''] = /^ReferenceError: (\w+) is not defined$/.exec(error) ?? []
  if (unsupportedGlobalNames.includes(name) || injectedGlobalNames.includes(name)) return name
  const [, module] = /^Error: Dynamic require of (".*") is not supported$/.exec(error) ?? []
  return module && `loading ${module} at run time`
}
