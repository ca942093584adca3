import { type Node, parse } from 'acorn'
import { simple } from 'acorn-walk'
import type { PluginBuild } from 'esbuild'

/**
 * Whether a module has a call like `require('../' + name)`. esbuild expands such a path as a glob by scanning the real
 * file system, without asking plugins, so the module must be rejected before it's bundled. Throws a SyntaxError for
 * invalid code that esbuild accepts.
 */
export async function hasComputedImport(
  source: string,
  name: string,
  { esbuild }: PluginBuild,
): Promise<boolean> {
  if (!/\.[cm]?[jt]sx?$/.test(name) || !/require|import\s*[(./]|\\u/.test(source)) return false
  const options = { loader: 'default', sourcefile: name, target: 'es2022', logLevel: 'silent' } as const
  // If this fails, the build fails on the same syntax error, and reports its location.
  const { code } = await esbuild.transform(source, options).catch(() => ({ code: '' }))
  const paths: (Node | undefined)[] = []
  const tree = parse(code, {
    ecmaVersion: 'latest',
    allowImportExportEverywhere: true,
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
  })
  simple(tree, {
    ImportExpression: (call) => paths.push(call.source),
    CallExpression({ callee, arguments: [path] }) {
      if (/\brequire\W*$/.test(code.slice(callee.start, callee.end))) paths.push(path)
    },
  })
  return paths.some((path) => path !== undefined && !nonGlobNodeTypes.includes(path.type))
}

const nonGlobNodeTypes = ['Literal', 'Identifier', 'MemberExpression', 'CallExpression']
