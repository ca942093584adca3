import { type ecmaVersion as EcmaVersion, type Program, parse } from 'acorn'

/** Parses esbuild's output. Unlike Babel, acorn validates regular expressions, for any version of the language. */
export function parseBundle(code: string, ecmaVersion: EcmaVersion = 'latest'): Program {
  return parse(code, {
    ecmaVersion,
    locations: true,
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
    allowImportExportEverywhere: true,
  })
}
