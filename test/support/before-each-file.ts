import * as fc from 'fast-check'
import { inject } from 'vitest'

const buildError = inject('buildError')
if (buildError !== undefined) throw new Error(buildError)

// A fixed seed keeps property tests repeatable. Set TEST_SEED to try other inputs.
const seed = Number(process.env.TEST_SEED ?? 1)
if (!Number.isInteger(seed))
  throw new Error(`TEST_SEED must be an integer, but is "${process.env.TEST_SEED}".`)
fc.configureGlobal({ seed })
