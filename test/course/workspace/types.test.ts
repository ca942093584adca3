import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, describe, expect, it } from 'vitest'
import { buildDeclarations } from '../../../bin/build/declarations.mjs'
import { resolvePackageBin } from '../../../bin/build/modules.mjs'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { createWorkspace } from '../../../lib/course/workspace/create.ts'
import { addFiles, createTempFolder } from '../track/exercises.ts'

let declarations: string

beforeAll(async () => {
  declarations = await buildDeclarations()
})

describe('type checking in a new workspace', () => {
  it('accepts every stub', async () => {
    expect(await typeCheck(createTempWorkspace())).toBe('')
  })

  it("accepts the simulator's globals", async () => {
    const folder = createTempWorkspace()
    addFiles(folder, { 'globals.ts': usesEveryGlobal })
    expect(await typeCheck(folder)).toBe('')
  })

  it("rejects globals that the simulator doesn't provide", async () => {
    const folder = createTempWorkspace()
    addFiles(folder, { 'unsupported.ts': "fetch('/')\nprocess.exit()\ndocument.title\nrequire('fs')\n" })
    const problems = await typeCheck(folder)
    for (const name of ['fetch', 'process', 'document', 'require']) {
      expect(problems).toContain(`Cannot find name '${name}'`)
    }
  })

  it('rejects a misspelled Node method', async () => {
    const folder = createTempWorkspace()
    addFiles(folder, { 'typo.ts': misspelledMethod })
    expect(await typeCheck(folder)).toContain("Property 'sned' does not exist on type 'Node'")
  })

  it('treats each file as a separate module', async () => {
    const folder = createTempWorkspace()
    addFiles(folder, { 'a.ts': 'const seen = 1\nseen\n', 'b.ts': 'const seen = 2\nseen\n' })
    expect(await typeCheck(folder)).toBe('')
  })
})

function createTempWorkspace(): string {
  const folder = createTempFolder()
  const types = join(folder, 'gossip-workbench.d.ts')
  writeFileSync(types, declarations)
  return createWorkspace(join(folder, 'learner'), loadTrack(findPackageRoot()), { types }).folder
}

/** Returns tsc's output, which is empty on success. */
async function typeCheck(folder: string): Promise<string> {
  const argv = [resolvePackageBin('typescript', 'tsc'), '--noEmit', '-p', folder]
  return promisify(execFile)(process.execPath, argv, { cwd: folder }).then(
    ({ stdout }) => stdout,
    ({ stdout }) => stdout,
  )
}

const usesEveryGlobal = `
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const timeout: number = setTimeout((peer: string) => node.send(peer, { type: 'hello' }), 10, 'n2')
  const interval: number = setInterval(() => {}, 10)
  clearTimeout(timeout)
  clearInterval(interval)
  queueMicrotask(() => console.log('soon', performance.now().toFixed(), Date.now(), Math.random()))
  const copy: { list: number[] } = structuredClone({ list: [1] })
  const id: string = crypto.randomUUID()
  const bytes: Uint8Array = new TextEncoder().encode(id)
  const text: string = new TextDecoder().decode(bytes)
  for (const write of [console.log, console.info, console.debug, console.warn, console.error]) write(text, copy)
  globalThis.console.log(globalThis.performance.now())
}
`

const misspelledMethod = `
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.sned('n2', { type: 'hello' })
}
`
