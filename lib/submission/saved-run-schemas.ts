import { z } from 'zod'
import { planSchema } from '../playground/play/plan-schema.ts'
import { reportSchema } from '../report/report-schema.ts'
import { string, strings } from '../report/schema-fields.ts'
import type { ScriptBundle } from '../runtime/program/bundle.ts'

/** Node.js defines the type, and these are the fields that we read. */
const sourceMapFields = z.object({
  sources: strings,
  sourcesContent: strings,
  names: strings,
  mappings: string,
})
const sourceMap = z.custom<ScriptBundle['sourceMap']>((map) => sourceMapFields.safeParse(map).success)

const featuredRun = z.object({
  plan: planSchema,
  traceHash: string,
  buildHash: string,
  /** Omitted for Go, or if imported packages make it large. The run then lasts only until the learner edits the program. */
  build: z.object({ kind: z.enum(['node-api', 'node-js']), code: string, sourceMap }).optional(),
})

export const savedRunSchema = z.object({ plan: planSchema, programHash: string })
export const savedResultSchema = z.object({ report: reportSchema, run: featuredRun.optional() })

/** The run that a saved report displays. The hashes tell whether a later run is the same one. */
export type SavedFeaturedRun = z.infer<typeof featuredRun>
export type SavedRun = z.infer<typeof savedRunSchema>
