import { expect, it } from 'vitest'
import { shippedChallenges } from '../challenges/shipped.ts'
import { describeRepairs, fastRepair, halfRepairs } from './describe-repairs.ts'

it('has a repair for exactly the challenges with their own program, none of which drops messages', () => {
  const listSlugs = (field: 'program' | 'repair') =>
    shippedChallenges.flatMap(({ challenge }) =>
      challenge[field] && !challenge.faults.drop ? challenge.slug : [],
    )
  expect(listSlugs('repair')).toEqual(Object.keys(halfRepairs))
  expect(listSlugs('program')).toEqual(Object.keys(halfRepairs))
})

it('gives every challenge its own slug', () => {
  expect(new Set(shippedChallenges.map(({ challenge }) => challenge.slug)).size).toBe(
    shippedChallenges.length,
  )
})

describeRepairs([fastRepair])
