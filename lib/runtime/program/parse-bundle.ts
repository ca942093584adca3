import { type Program, parse } from 'acorn'

/** Parses esbuild's output. Unlike Babel, acorn comes with types for its tree, and has a small walker. */
export function parseBundle(code: string): Program {
  return parse(code, {
    ecmaVersion: 'latest',
    locations: true,
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
    allowImportExportEverywhere: true,
  })
}
