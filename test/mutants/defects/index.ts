// This folder is bundled into the graded programs, so it may import only types from outside.
import { control } from './control.ts'
import { bounds } from './families/bounds.ts'
import { collisions } from './families/collisions.ts'
import { counters } from './families/counters.ts'
import { encodings } from './families/encodings.ts'
import { expiry } from './families/expiry.ts'
import { ordering } from './families/ordering.ts'
import { overwrites } from './families/overwrites.ts'
import { promises } from './families/promises.ts'
import { restarts } from './families/restarts.ts'
import { starvation } from './families/starvation.ts'

export const defects = [
  control,
  ...encodings,
  ...collisions,
  ...overwrites,
  ...bounds,
  ...counters,
  ...expiry,
  ...starvation,
  ...ordering,
  ...restarts,
  ...promises,
]
