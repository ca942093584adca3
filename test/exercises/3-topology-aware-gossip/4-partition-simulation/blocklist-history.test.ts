import { describe, expect, it } from 'vitest'
import { getBlocklist } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { createProgram, heal, partition, simulate } from './fixtures.ts'

const commands = [partition(1000, 'n1', 'n2', 'n3'), partition(2000, 'n1', 'n3'), heal(3000, 'n1')]

/** The first event at or after this time. */
const eventAt = ({ trace }: Run, at: number) =>
  trace.events.find((event) => event.at >= at)?.id ?? trace.events.length

function blockedAt(run: Run, at: number): { definitely: string[]; possibly: string[] } {
  const { definitely, possibly } = getBlocklist(run, 'n1', eventAt(run, at))
  return { definitely, possibly: [...new Set(possibly)] }
}

const createLateAcker = (delayMs: number) => (node: Node) => {
  createProgram()(node)
  node.on('partition', (_body, message) => {
    node.after(delayMs, () => node.reply(message, { type: 'partition_ok' }))
  })
}

describe('getBlocklist', () => {
  const run = simulate(createProgram(), commands)

  it('is empty before the first command', () => {
    expect(blockedAt(run, 999)).toEqual({ definitely: [], possibly: [] })
  })

  it('holds the latest list', () => {
    expect(blockedAt(run, 1001)).toEqual({ definitely: ['n2', 'n3'], possibly: ['n2', 'n3'] })
    expect(blockedAt(run, 2001)).toEqual({ definitely: ['n3'], possibly: ['n3'] })
    expect(blockedAt(run, 3001)).toEqual({ definitely: [], possibly: [] })
  })

  it('tracks each node separately', () => {
    expect(getBlocklist(run, 'n2', eventAt(run, 1001)).possibly).toEqual([])
  })

  it('allows either list until a command is acked', () => {
    const slow = simulate(createLateAcker(100), commands.slice(0, 2))
    expect(blockedAt(slow, 1050)).toEqual({ definitely: [], possibly: ['n2', 'n3'] })
    expect(blockedAt(slow, 1100.1)).toEqual({ definitely: ['n2', 'n3'], possibly: ['n2', 'n3'] })
    expect(blockedAt(slow, 2050)).toEqual({ definitely: ['n3'], possibly: ['n2', 'n3'] })
  })

  it('ignores a late ack for a superseded command', () => {
    const run = simulate(createLateAcker(300), [
      partition(1000, 'n1', 'n2', 'n3'),
      partition(1200, 'n1', 'n3'),
    ])
    expect(blockedAt(run, 1400)).toEqual({ definitely: [], possibly: ['n2', 'n3'] })
    expect(blockedAt(run, 1501)).toEqual({ definitely: ['n3'], possibly: ['n3'] })
  })
})
