import { type LazyList, toArray } from '../../lib/common/lazy-list.ts'
import type { Bundle } from '../../lib/runtime/program/bundle.ts'
import type { Sandbox, SandboxRunOptions } from '../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import type { ProgramMain } from './in-process-program.ts'
import { simulateProgram } from './run.ts'

/** A fake sandbox that looks up programs by the bundle's file name and runs them in this process. */
export function createInProcessSandbox(programs: { [name: string]: ProgramMain }) {
  const sandbox = {
    async run(
      { file }: Bundle,
      plans: LazyList<Plan>,
      onTrace: (trace: Trace, index: number) => void,
      { getRunLimit, beforeTrace }: SandboxRunOptions = {},
    ) {
      for (const [index, plan] of toArray(plans).entries()) {
        if (index >= (getRunLimit?.() ?? plans.length)) break
        const { trace } = simulateProgram(programs[file] as ProgramMain, plan)
        await beforeTrace?.(trace)
        onTrace(trace, index)
      }
    },
  }
  return sandbox as unknown as Sandbox
}

export function createFakeBundle(file: string): Bundle {
  return {
    kind: 'node-api',
    file,
    code: '',
    sourceMap: { file, version: 3, sources: [], sourcesContent: [], names: [], mappings: '', sourceRoot: '' },
  }
}
