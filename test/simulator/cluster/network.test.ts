import { describe, expect, it } from 'vitest'
import { toMs } from '../../../lib/simulator/cluster/event-queue.ts'
import { type DeliveryOutcome, SimNetwork } from '../../../lib/simulator/cluster/network.ts'
import type { Latency, Plan } from '../../../lib/simulator/trace/plan.ts'
import { falsePositiveRate, hoeffdingBound } from '../../support/hoeffding.ts'
import { createPlan } from '../../support/run.ts'

const count = 20_000

const ping = (src: string, dest: string) => ({ src, dest, body: { type: 'ping' } })

it('drops a message only if its whole JSON, in UTF-8, exceeds the packet limit', () => {
  const message = { src: 'n1', dest: 'n2', body: { type: 'a', msg_id: 1, text: '語' } }
  // 65 ASCII characters, and three bytes for the other one.
  expect('{"src":"n1","dest":"n2","body":{"type":"a","msg_id":1,"text":""}}').toHaveLength(65)
  expect(createNetwork({ maxPacketBytes: 68 }).decideDelivery(message).kind).toBe('delivered')
  expect(createNetwork({ maxPacketBytes: 67 }).decideDelivery(message)).toEqual({
    kind: 'dropped',
    reason: 'too-large',
  })
})

describe('latency', () => {
  it('may be constant', () => {
    expect(new Set(sampleDelays({ kind: 'constant', ms: 12.5 }))).toEqual(new Set([12.5]))
  })

  it('stays in range and averages the midpoint when uniform', () => {
    const samples = sampleDelays({ kind: 'uniform', min: 5, max: 20 })
    expect(samples.every((ms) => ms >= 5 && ms <= 20)).toBe(true)
    expect(Math.abs(mean(samples) - 12.5)).toBeLessThan(hoeffdingBound(count, 15))
  })

  it('has the configured mean when exponential', () => {
    const samples = sampleDelays({ kind: 'exponential', mean: 100 })
    // Chernoff bound: the sample mean has a relative error above d with probability at most
    // exp(−count·(d − ln(1 + d))) + exp(−count·(−d − ln(1 − d))).
    const d = 0.05
    const tailProbability =
      Math.exp(-count * (d - Math.log(1 + d))) + Math.exp(-count * (-d - Math.log(1 - d)))
    expect(tailProbability).toBeLessThan(falsePositiveRate)
    expect(samples.every((ms) => ms >= 0)).toBe(true)
    expect(Math.abs(mean(samples) / 100 - 1)).toBeLessThan(d)
  })

  it('exceeds the mean with probability 1/e when exponential', () => {
    const above = sampleDelays({ kind: 'exponential', mean: 100 }).filter((ms) => ms > 100).length / count
    expect(Math.abs(above - Math.exp(-1))).toBeLessThan(hoeffdingBound(count, 1))
  })

  it('can be overridden for one directed link', () => {
    const network = createNetwork({ links: { 'n1>n2': { kind: 'constant', ms: 500 } } })
    expect(network.decideDelivery(ping('n1', 'n2'))).toEqual(delivered(500))
    expect(network.decideDelivery(ping('n2', 'n1'))).toEqual(delivered(10))
  })

  it('grows by up to reorderMs for reordered messages', () => {
    const samples = sampleDelays({ kind: 'constant', ms: 10 }, { reorder: 0.25, reorderMs: 40 })
    const reorderRate = samples.filter((ms) => ms > 10).length / count
    expect(Math.max(...samples)).toBeLessThanOrEqual(50)
    expect(Math.abs(reorderRate - 0.25)).toBeLessThan(hoeffdingBound(count, 1))
  })
})

describe('loss', () => {
  it('drops the configured fraction of messages', () => {
    const network = createNetwork({ loss: 0.3 })
    expect(Math.abs(measureLossRate(network) - 0.3)).toBeLessThan(hoeffdingBound(count, 1))
  })

  it('increases only while a loss fault is active', () => {
    const network = createNetwork({ loss: 0.2 })
    network.addLoss(0.5)
    const during = measureLossRate(network)
    network.removeLoss(0.5)
    expect(Math.abs(during - (1 - 0.8 * 0.5))).toBeLessThan(hoeffdingBound(count, 1))
    expect(Math.abs(measureLossRate(network) - 0.2)).toBeLessThan(hoeffdingBound(count, 1))
  })
})

describe('duplication', () => {
  it('delivers the configured fraction of messages twice', () => {
    const network = createNetwork({ duplicate: 0.1 })
    const duplicated = sampleOutcomes(network).filter(
      (outcome) => outcome.kind === 'delivered' && outcome.delays.length === 2,
    )
    expect(Math.abs(duplicated.length / count - 0.1)).toBeLessThan(hoeffdingBound(count, 1))
  })

  it('samples a separate latency for each copy', () => {
    const network = createNetwork({ duplicate: 1, latency: { kind: 'uniform', min: 0, max: 100 } })
    const outcome = network.decideDelivery(ping('n1', 'n2'))
    expect(new Set(outcome.kind === 'delivered' ? outcome.delays : []).size).toBe(2)
  })
})

describe('a per-message delivery override', () => {
  // `deliveryDelays` maps the nth message on a link to the delay of each delivered copy, in ms.
  const plan: Partial<Plan> = {
    loss: 1,
    deliveryDelays: { 'n1>n2#1': [30], 'n1>n2#3': [5, 200], 'n2>n1#2': [] },
  }

  it('takes precedence over random loss for that message only', () => {
    const network = createNetwork(plan)
    const outcomes = Array.from({ length: 4 }, () => network.decideDelivery(ping('n1', 'n2')))
    const lost = { kind: 'dropped', reason: 'loss' }
    expect(outcomes).toEqual([delivered(30), lost, { kind: 'delivered', delays: [5000, 200_000] }, lost])
    expect(createNetwork({ deliveryDelays: { 'n2>n1#1': [] } }).decideDelivery(ping('n2', 'n1'))).toEqual(
      lost,
    )
  })

  it('counts messages dropped by a partition in its sequence number', () => {
    const network = createNetwork(plan)
    network.changePartition('partition', 'split', [{ from: ['n1'], to: ['n2'] }])
    network.decideDelivery(ping('n1', 'n2'))
    network.decideDelivery(ping('n1', 'n2'))
    network.changePartition('heal', 'split', [{ from: ['n1'], to: ['n2'] }])
    expect(network.decideDelivery(ping('n1', 'n2'))).toEqual({ kind: 'delivered', delays: [5000, 200_000] })
  })
})

describe('a link’s RNG', () => {
  it('differs from that of other links, including the reverse link', () => {
    const network = createNetwork({ latency: { kind: 'uniform', min: 0, max: 100 } })
    const outcomes = ['n1>n2', 'n1>n3', 'n2>n1'].map((link) => {
      const [src = '', dest = ''] = link.split('>')
      return JSON.stringify(network.decideDelivery(ping(src, dest)))
    })
    expect(new Set(outcomes).size).toBe(3)
  })

  it('is independent of traffic on other links', () => {
    const plan: Partial<Plan> = { latency: { kind: 'uniform', min: 0, max: 100 }, loss: 0.2, duplicate: 0.2 }
    const idle = createNetwork(plan)
    const busy = createNetwork(plan)
    const outcomes = Array.from({ length: 50 }, () => {
      busy.decideDelivery(ping('n1', 'n3'))
      busy.decideDelivery(ping('n2', 'n1'))
      return busy.decideDelivery(ping('n1', 'n2'))
    })
    expect(outcomes).toEqual(Array.from({ length: 50 }, () => idle.decideDelivery(ping('n1', 'n2'))))
  })

  it('does not advance during a partition', () => {
    const plan: Partial<Plan> = { latency: { kind: 'uniform', min: 0, max: 100 } }
    const network = createNetwork(plan)
    network.changePartition('partition', 'split', [{ from: ['n1'], to: ['n2'] }])
    network.decideDelivery(ping('n1', 'n2'))
    network.changePartition('heal', 'split', [{ from: ['n1'], to: ['n2'] }])
    expect(network.decideDelivery(ping('n1', 'n2'))).toEqual(
      createNetwork(plan).decideDelivery(ping('n1', 'n2')),
    )
  })
})

describe('a partition', () => {
  it('applies in order to links that are first used after it', () => {
    const network = createNetwork({})
    const links = [{ from: ['n1'], to: ['n2', 'n3'] }]
    network.changePartition('partition', 'first', links)
    network.changePartition('partition', 'second', links)
    expect(network.findPartition('n1', 'n2')).toBe('first')
    network.changePartition('heal', 'first', links)
    network.changePartition('partition', 'first', links)
    expect([network.findPartition('n1', 'n2'), network.findPartition('n1', 'n3')]).toEqual([
      'second',
      'second',
    ])
    expect(network.findPartition('n2', 'n1')).toBeUndefined()
  })

  it('never blocks a node’s link to itself', () => {
    const network = createNetwork({})
    network.changePartition('partition', 'split', [{ from: ['n1', 'n2'], to: ['n1', 'n2'] }])
    expect(network.findPartition('n1', 'n1')).toBeUndefined()
    expect(network.findPartition('n1', 'n2')).toBe('split')
  })
})

function createNetwork(plan: Partial<Plan>): SimNetwork {
  return new SimNetwork(createPlan(plan))
}

function sampleOutcomes(network: SimNetwork): DeliveryOutcome[] {
  return Array.from({ length: count }, () => network.decideDelivery(ping('n1', 'n2')))
}

function sampleDelays(latency: Latency, plan: Partial<Plan> = {}): number[] {
  return sampleOutcomes(createNetwork({ ...plan, latency })).map((outcome) =>
    outcome.kind === 'delivered' ? toMs(outcome.delays[0] as number) : Number.NaN,
  )
}

function measureLossRate(network: SimNetwork): number {
  return (
    sampleOutcomes(network).filter((outcome) => outcome.kind === 'dropped' && outcome.reason === 'loss')
      .length / count
  )
}

function delivered(ms: number): DeliveryOutcome {
  return { kind: 'delivered', delays: [ms * 1000] }
}

function mean(samples: number[]): number {
  return samples.reduce((sum, sample) => sum + sample, 0) / samples.length
}
