import { bundleScript, type Confinement, shimModules } from '../build/bundle-script.ts'
import type { BundleResult, ScriptBundle } from '../program/bundle.ts'
import { commonModuleNames } from '../program/node-js-names.ts'
import type { ProgramKind } from './kind.ts'
import { script } from './script.ts'

/** A program that exports a function of `node`. */
export const nodeApi: ProgramKind<ScriptBundle> = { ...script, execution: { usesStdio: false, slowdown: 1 } }

export async function buildForNodeApi(
  file: string,
  confinement: Confinement | undefined,
): Promise<BundleResult<ScriptBundle>> {
  const build = (define = {}) =>
    bundleScript(
      'node-api',
      file,
      {
        entryPoints: [file],
        format: 'iife',
        globalName: '__program',
        plugins: [shimModules(commonModuleNames)],
        // Without `global`, packages such as lodash find the global object by evaluating a string, which is blocked.
        define: { global: 'globalThis', ...define },
      },
      confinement,
    )
  const bundled = await build()
  // Packages such as Immer read `process.env.NODE_ENV` without testing for `process`. Defining it adds startup code to
  // every module, so other programs go without.
  const readsEnvironment = bundled.kind === 'built' && bundled.bundle.code.includes('process.env')
  return readsEnvironment ? build({ 'process.env': '{}' }) : bundled
}
