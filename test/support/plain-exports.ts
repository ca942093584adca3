import type { Plugin } from 'vitest/config'

/** Runs after a module's last statement. V8 gives an object a fast layout once it's enumerated as a prototype. */
const epilogue = `
;((exports) => {
  for (const [name, value] of Object.entries(exports))
    if (value !== undefined) Object.defineProperty(exports, name, { value })
  for (const _ in Object.create(exports)) break
})(__vite_ssr_exports__)`

/**
 * Vite turns every use of an import into a hash table lookup and a call to a getter, which slows down the simulator and
 * the checks. This replaces the getters with their values, so a module must not reassign an export.
 */
export const plainExports: Plugin = {
  name: 'plain-exports',
  transform(code, id) {
    if (!/\.tsx?$/.test(id) || /\.test\.tsx?$/.test(id)) return undefined
    if (/^export (let|var) /m.test(code)) this.error('Tests would miss changes to this export. Use `const`.')
    // A null map keeps the existing one, which appended code doesn't affect.
    return { code: code + epilogue, map: null }
  },
}
