import { beforeAll, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { runWorkbench } from './in-process.ts'
import type { CommandResult } from './workbench.ts'

const passingPrograms = z.array(
  z.object({ task: z.literal('1.1'), file: z.string(), passed: z.literal(true) }),
)

const reportSchema = z.object({
  tasks: z.array(z.object({ task: z.literal('1.1'), complete: z.literal(true) })).length(1),
  stubs: z.array(z.object({ task: z.literal('1.1'), failed: z.literal(true) })).length(1),
  solutions: passingPrograms.length(1),
  variants: passingPrograms.length(1),
  mistakes: z
    .array(
      z.object({
        task: z.literal('1.1'),
        slug: z.string(),
        failed: z.literal(true),
        named: z.literal(true),
        stepsValid: z.literal(true),
      }),
    )
    .min(1),
  confusion: z.array(z.object({ task: z.literal('1.1'), clear: z.literal(true) })).length(1),
})

describe('dev check', () => {
  let result: CommandResult

  beforeAll(async () => {
    result = await runWorkbench(['dev', 'check', '--task', '1.1', '--seeds', '1', '--json'])
  })

  it('verifies task 1.1 and prints the documented JSON', () => {
    expect(result.code).toBe(0)
    reportSchema.parse(JSON.parse(result.stdout))
  })

  it('reports progress on stderr', () => {
    expect(result.stderr).toContain('1.1 stub')
  })
})
