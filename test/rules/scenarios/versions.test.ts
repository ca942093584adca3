import { describe, expect, it } from 'vitest'
import { definePlans } from '../../../lib/rules/scenarios/define-plans.ts'
import { VersionedWorkload, versionsContract } from '../../../lib/rules/scenarios/versions.ts'

const nodes = ['n1', 'n2']
const request = (client: string, node: string) => ({ at: 100, client, node, key: 'x' })

describe('VersionedWorkload', () => {
  it("increments a client's counter per key, even for blind writes", () => {
    const workload = new VersionedWorkload(nodes)
    expect(workload.write({ ...request('c1', 'n1'), value: 'a' })).toEqual({ c1: 1 })
    expect(workload.write({ ...request('c1', 'n1'), value: 'b' })).toEqual({ c1: 2 })
    expect(workload.write({ ...request('c1', 'n1'), key: 'y', value: 'b' })).toEqual({ c1: 1 })
  })

  it('predicts the context that a client would read', () => {
    const workload = new VersionedWorkload(nodes)
    workload.write({ ...request('c1', 'n1'), value: 'a' })
    workload.write({ ...request('c2', 'n2'), value: 'b' })
    expect(workload.contextAt('n1', 'x')).toEqual({ c1: 1 })
    workload.assumeSynced()
    expect(workload.contextAt('n1', 'x')).toEqual({ c1: 1, c2: 1 })
    expect(
      workload.write({ ...request('c1', 'n1'), value: 'c', context: workload.contextAt('n1', 'x') }),
    ).toEqual({
      c1: 2,
      c2: 1,
    })
    expect(workload.contextAt('n2', 'x')).toEqual({ c1: 1, c2: 1 })
  })

  it('builds a plan that observes every key', () => {
    const workload = new VersionedWorkload(nodes)
    workload.setMode('lww')
    workload.write({ ...request('c1', 'n1'), value: 'a' })
    workload.write({ ...request('c1', 'n1'), key: 'y', value: 'a' })
    workload.readAll(900)
    const plan = definePlans({ contract: versionsContract })(workload.setup)
    expect(plan.operations.map(({ body }) => body.type)).toEqual([
      ...['set_mode', 'set_mode', 'vv_write', 'vv_write'],
      ...['vv_read', 'vv_read', 'vv_read', 'vv_read'],
    ])
    expect(plan.observe).toMatchObject({ keys: ['x', 'y'], each: true, part: 'value' })
  })
})
