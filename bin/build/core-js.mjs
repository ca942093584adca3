// @ts-check
// core-js patches built-ins as it loads, and a modified realm can't be shared or reused. This build returns the methods
// instead, for lib/runtime/realm/newer-built-ins.ts.
import { readFileSync } from 'node:fs'
import path from 'node:path'

/** Replaces the files in core-js/internals that have side effects. */
const replacements = {
  export: 'module.exports = (_options, methods) => { module.exports.latest = methods }',
  // The original replaces Function.prototype.toString.
  'make-built-in': `module.exports = (method) => {
    Reflect.set(method, 'prototype', undefined)
    return Object.freeze(method)
  }`,
  'shared-store': 'module.exports = {}',
  // core-js would delegate to the existing iterator helpers, and reading DOMException would load the Node.js shim.
  'global-this': 'module.exports = Object.create(globalThis, { Iterator: {}, DOMException: {} })',
}

/** A realm's nodes share the helpers' two prototypes, where the realm's snapshot wouldn't notice a change. */
const freezeIteratorPrototypes = `for (const isWrapper of [true, false])
  Object.freeze(require('core-js/internals/iterator-create-proxy')(undefined, isWrapper).prototype)`

/** @param {string} owner @param {string} name */
function renderLoader(owner, name) {
  const type = owner.replace('.prototype', '')
  const file = `${type.replace('RegExp', 'Regexp')}.${name}`.replace(/\B[A-Z]/g, '-$&').toLowerCase()
  return `exports.${name} = () => {
    require('core-js/modules/es.${file}${type === 'Set' ? '.v2' : ''}')
    ${type === 'Iterator' ? freezeIteratorPrototypes : ''}
    return require('core-js/internals/export').latest.${name}
  }`
}

/**
 * One bundle per owner, such as `Set.prototype`, because a realm compiles all of a bundle. Each export loads one method.
 * @param {string} root
 * @returns {[name: string, options: import('esbuild').BuildOptions][]}
 */
export function listCoreJsBundles(root) {
  const table = JSON.parse(readFileSync(path.join(root, 'lib/runtime/program/newer-methods.json'), 'utf8'))
  return Object.entries(table).map(([owner, methods]) => [
    `core-js/${owner}`,
    {
      entryPoints: [],
      stdin: {
        contents: Object.keys(methods)
          .map((name) => renderLoader(owner, name))
          .join('\n'),
        resolveDir: root,
      },
      format: 'cjs',
      minify: true,
      define: {
        // core-js salts its private keys, which must not draw from a node's RNG. `Number()` is 0.
        'Math.random': 'Number',
        // It would call these, which would load core-js again.
        Iterator: 'undefined',
        'Math.f16round': 'undefined',
        'Math.sumPrecise': 'undefined',
        'RegExp.escape': 'undefined',
      },
      plugins: [replaceInternals],
    },
  ])
}

/** @type {import('esbuild').Plugin} */
const replaceInternals = {
  name: 'replace-core-js-internals',
  setup({ onLoad }) {
    for (const [name, contents] of Object.entries(replacements))
      onLoad({ filter: new RegExp(`core-js.internals.${name}\\.js$`) }, () => ({ contents }))
  },
}
