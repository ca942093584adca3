import { expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/3-gossip-timer/grader/grader.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createGossiper } from '../../../support/gossiper.ts'

it('says that idle traffic grows with the set only if it does', async () => {
  const fullState = await measureDebrief(grader, createGossiper())
  const onlyNew = await measureDebrief(grader, createGossiper({ selectValues: (_, newValues) => newValues }))
  expect(fullState.limitation).toContain('your idle traffic grows with the set')
  expect(onlyNew.limitation).toContain('barely grows')
  expect(onlyNew.table.rows).not.toEqual(fullState.table.rows)
})
