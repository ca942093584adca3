import { expect, it } from 'vitest'
import { formatJsonOutput } from '../../../lib/cli/process/context.ts'

it("reports startup as 0, but keeps the sign of clocks and of a program's data", () => {
  const signed = { clock: -5, skewMs: -5, value: [{ at: -5 }] }
  const output = formatJsonOutput([{ at: -5, arrow: { sentAt: -7 }, ...signed }])
  expect(JSON.parse(output)).toEqual([{ at: 0, arrow: { sentAt: 0 }, ...signed }])
})
