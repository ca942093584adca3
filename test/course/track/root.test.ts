import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { createTempFolder } from './exercises.ts'

describe('findPackageRoot', () => {
  it.each(['lib/course/track/root.ts', 'dist/workbench.js', 'dist/chunks/a.js'])(
    'finds the root from %s',
    (file) => {
      const root = createTempFolder({ 'package.json': '{"name": "gossip-workbench"}' })
      expect(findPackageRoot(pathToFileURL(join(root, file)).href)).toBe(root)
    },
  )

  it('skips unrelated and malformed manifests', () => {
    const root = createTempFolder({
      'package.json': '{"name": "gossip-workbench"}',
      'dist/package.json': '{"type": "module"}',
      'dist/chunks/package.json': 'broken',
    })
    expect(findPackageRoot(pathToFileURL(join(root, 'dist/chunks/a.js')).href)).toBe(root)
  })

  it('throws outside the package, naming the starting path', () => {
    const from = pathToFileURL(join(createTempFolder(), 'a.js')).href
    expect(() => findPackageRoot(from)).toThrow(from)
  })
})
