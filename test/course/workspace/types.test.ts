import { beforeAll, describe, expect, it } from 'vitest'
import { buildDeclarations } from '../../../bin/build/declarations.mjs'
import { workspaceFiles } from '../../../lib/course/workspace/templates.ts'
import { typeCheck } from './type-check.ts'

let declarations: string

beforeAll(async () => {
  declarations = await buildDeclarations()
})

describe('type checking in a new workspace', () => {
  it("accepts every stub and the simulator's globals, and treats each file as a module", async () => {
    const files = { 'globals.ts': usesEveryGlobal, 'a.ts': 'const seen = 1', 'b.ts': 'const seen = 2' }
    expect(await typeCheck(declarations, files)).toBe('')
  })

  it("accepts newer built-ins and timer methods, even with an older workspace's tsconfig.json", async () => {
    const config = JSON.parse(workspaceFiles['tsconfig.json'])
    config.compilerOptions.lib = ['ES2023']
    const code = `Map.groupBy(new Set([1]).union(new Set([2])).values().drop(1), String).getOrInsert('a', [])
      clearTimeout(setTimeout(Promise.withResolvers().resolve, 1).unref().refresh())`
    expect(await typeCheck(declarations, { 'tsconfig.json': JSON.stringify(config), 'a.ts': code })).toBe('')
  })

  it("rejects globals that the simulator doesn't provide", async () => {
    const problems = await typeCheck(declarations, {
      'a.ts': "fetch('/')\nprocess.exit()\ndocument.title\nrequire('fs')\n",
    })
    for (const name of ['fetch', 'process', 'document', 'require']) {
      expect(problems).toContain(`Cannot find name '${name}'`)
    }
  })

  it('rejects a misspelled Node method', async () => {
    expect(await typeCheck(declarations, { 'a.ts': misspelledMethod })).toContain(
      "Property 'sned' does not exist on type 'Node<",
    )
  })
})

const usesEveryGlobal = `
import { createHash } from 'node:crypto'
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const timeout: number = setTimeout((peer: string) => node.send(peer, { type: 'hello' }), 10, 'n2')
  const interval: number = setInterval(() => {}, 10)
  void new Promise((resolve) => setTimeout(resolve, 10))
  clearTimeout(timeout)
  clearInterval(interval)
  queueMicrotask(() => console.log('soon', performance.now().toFixed(), Date.now(), Math.random()))
  const copy: { list: number[] } = structuredClone({ list: [1] })
  const id: string = crypto.randomUUID()
  const bytes: Uint8Array = new TextEncoder().encode(id)
  const text: string = new TextDecoder().decode(bytes)
  for (const write of [console.log, console.info, console.debug, console.warn, console.error]) write(text, copy)
  console.table([createHash('sha256').update(text).digest('hex').length, createHash('md5').digest().readUInt32BE(0)])
  globalThis.console.log(globalThis.performance.now())
}
`

const misspelledMethod = `
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.sned('n2', { type: 'hello' })
}
`
