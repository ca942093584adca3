import { z } from 'zod'

export const shippedMatchSchema = z.object({
  /** The shipped program, relative to the package. */
  file: z.string().regex(/^solutions(\/[\w-]{1,80}){3,4}(\.[\w-]{1,80})?\.([jt]s|go)$/),
  /** How much of that program, apart from the code in the stub and the hints, also appears in the submission. */
  percent: z.int().min(0).max(100),
  /** Whether the program is so short that a learner could have written the same code independently. */
  isShort: z.boolean(),
})

/** A program in this package that a submission closely matches. It's for the teacher, and never affects a grade. */
export type ShippedMatch = z.infer<typeof shippedMatchSchema>
