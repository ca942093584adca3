// `tsc` checks this file: an @ts-expect-error on a line that compiles is an error.

import { expect, it } from 'vitest'
import { z } from 'zod'
import { schemaFor } from '../../lib/common/schema-for.ts'

type Crash = { kind: 'crash'; at: number; restartAt?: number }
type Drop = { kind: 'drop'; reason: 'loss' | 'partition' }
type Saved<Fault> = { faults?: { [node: string]: Fault[] } }

const crash = z.object({ kind: z.literal('crash'), at: z.number(), restartAt: z.number().optional() })
const drop = z.object({ kind: z.literal('drop'), reason: z.enum(['loss', 'partition']) })
const schema = z.object({ faults: z.record(z.string(), z.array(z.union([crash, drop]))).optional() })

it('accepts a schema only for exactly its type', () => {
  expect(schemaFor<Saved<Crash | Drop>>()(schema)).toBe(schema)
  // @ts-expect-error Only the type has this optional field.
  schemaFor<Saved<(Crash & { node?: string }) | Drop>>()(schema)
  // @ts-expect-error Only the schema has this optional field.
  schemaFor<Saved<Omit<Crash, 'restartAt'> | Drop>>()(schema)
  // @ts-expect-error The schema has this field on another member.
  schemaFor<Saved<Crash | (Drop & { at: number })>>()(schema)
  // @ts-expect-error Only the type requires restartAt.
  schemaFor<Saved<Required<Crash> | Drop>>()(schema)
  // @ts-expect-error Only the type has this member.
  schemaFor<Saved<Crash | Drop | { kind: 'heal' }>>()(schema)
  // @ts-expect-error Only the schema has Drop.
  schemaFor<Saved<Crash>>()(schema)
  // @ts-expect-error The type allows any reason.
  schemaFor<Saved<Crash | { kind: 'drop'; reason: string }>>()(schema)
})
