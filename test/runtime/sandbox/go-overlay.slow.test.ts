import { readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { getExitReason } from '../../../lib/report/exit-reason.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { hasGoToolchain, readGoSettings } from '../../../lib/runtime/build/go-command.ts'
import { compileWasm } from '../../../lib/runtime/build/go-compile.ts'
import { patchStandardLibrary } from '../../../lib/runtime/build/go-overlay.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../lib/simulator/trace/trace-index.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { createPlan, request } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()
const source = readFileSync(new URL('../../programs/stdio/overlay-cases.go', import.meta.url), 'utf8')
const folder = createTempDir({ 'main.go': source })

async function build(changes: { GOVERSION?: string }) {
  const settings = await readGoSettings(folder)
  const output = path.join(folder, 'main.wasm')
  const compiled = await compileWasm(['main.go'], {
    cwd: folder,
    output,
    settings: { ...settings, ...changes },
  })
  return { kind: 'go' as const, file: path.join(folder, 'main.go'), ...compiled }
}

async function run(bundle: Bundle, type: string) {
  const { observe: _, ...plan } = createPlan({
    nodes: ['n1'],
    operations: [request(5, 'n1', type)],
    until: 50,
  })
  const [trace] = (await runBundle(harness.sandbox, bundle, [plan])) as [Trace]
  return { end: trace.end, result: indexTrace(trace).operations.at(-1)?.reply?.body.result }
}

// The unpatched build is the second source. It's also what a Go newer than the tested ones gets.
describe.skipIf(!(await hasGoToolchain()))(
  "the patches to Go's standard library",
  { timeout: 600_000 },
  () => {
    let patched: Bundle
    let unpatched: Bundle
    beforeAll(async () => {
      patched = await build({})
      unpatched = await build({ GOVERSION: 'go1.999.0' })
    }, 600_000)

    async function runBoth(type: string) {
      const expected = await run(unpatched, type)
      expect(expected.end.kind).toBe('finished')
      expect(await run(patched, type)).toEqual(expected)
      return expected.result
    }

    // If this fails with a new Go, update the patches, and then `newestTestedMinorVersion`.
    it('apply to the installed Go, and not to an unknown version', () => {
      const isPatched = ({ code }: Bundle) => atob(code).includes('awaitInput')
      expect([patched, unpatched].map(isPatched)).toEqual([true, false])
    })

    it('are left out for a downloaded toolchain, or if the source differs', async () => {
      const toolchain = await readGoSettings(folder)
      const changed = createTempDir({ 'src/syscall/fs_js.go': '\npackage syscall\n' })
      expect((await patchStandardLibrary(toolchain)).size).toBeGreaterThan(0)
      expect(
        await patchStandardLibrary({ ...toolchain, GOMODCACHE: path.dirname(toolchain.GOROOT) }),
      ).toEqual(new Map())
      expect(await patchStandardLibrary({ ...toolchain, GOROOT: changed })).toEqual(new Map())
    })

    it('give the same values and errors for valid and invalid JSON', async () => {
      expect(JSON.stringify(await runBoth('json'))).toContain('[1,20,300,0,4]')
    })

    it('run other goroutines between a check and an act that a write separates', async () => {
      const steps = (await runBoth('interleave')) as string[]
      expect(steps.slice(0, 3).sort()).toEqual(['a checks', 'b checks', 'c checks'])
    })

    it("let a loop that only logs end when it's told to", async () => {
      expect(Math.max(...((await runBoth('spin')) as number[]))).toBeLessThan(100)
    })

    it('let a recursion outgrow the stack of V8, without running other goroutines', async () => {
      expect((await run(patched, 'recurse')).result).toEqual([200_000, false])
      expect(await runBoth('large frames')).toBe(500)
    })

    it('let a deep recursion continue after a collection', async () => {
      expect((await run(patched, 'allocate')).result).toBe(100_000)
    })

    it('stop an infinite recursion at its line, however many goroutines there are', async () => {
      const line = source.split('\n').findIndex((text) => text.includes('func countCalls')) + 1
      expect((await run(patched, 'recurse forever')).end).toMatchObject({
        error: 'n1 crashed: stack overflow (over 64 MB)',
        location: { line },
      })
    })

    it('are needed for a verdict on a deep recursion', async () => {
      expect(getExitReason((await run(unpatched, 'recurse')).end, 'main.go')).toMatchObject({
        isUnsupported: true,
        fatalError: expect.stringMatching(/recursion this deep.*--real/),
      })
    })

    it('report a deadlock after a write', async () => {
      const line = source.split('\n').findIndex((text) => text.includes('<-make(chan int)')) + 1
      for (const bundle of [unpatched, patched])
        expect((await run(bundle, 'deadlock')).end).toMatchObject({
          error: expect.stringContaining('deadlock'),
          location: { line },
        })
    })
  },
)
