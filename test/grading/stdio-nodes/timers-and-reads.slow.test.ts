import { describe, expect, it } from 'vitest'
import { replay } from '../../../lib/grading/grade/replay.ts'
import { hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'

const harness = await setUpHarness()

/** Grades the first run of one scenario. */
async function gradeOn(task: string, scenario: string, source: string, name: string) {
  const options = await harness.createGradeOptions(task, source, name)
  const { report } = await replay(options, { task, scenario, seed: 1001, shrunk: false })
  const { verdict, isDisturbed, checks } = report
  const reasons = checks.flatMap(({ status, required, reason }) =>
    required && status === 'failed' ? reason : [],
  )
  return isDisturbed ? { verdict, isDisturbed, reasons } : { verdict, reasons }
}

const passed = { verdict: 'passed', reasons: [] }
const unreadable = { verdict: 'violated', reasons: ['unreadable-state'] }
const dependsOnReads = { verdict: 'violated', reasons: ['depends-on-reads'] }
const disturbed = { verdict: 'inconclusive', isDisturbed: true, reasons: [] }

describe.skipIf(!(await hasGoToolchain()))('a Go node', { timeout: 600_000 }, () => {
  function gradeGo(task: string, scenario: string, constants: Record<string, string>) {
    let source = readProgram('stdio/timer-styles.go')
    for (const [name, value] of Object.entries(constants))
      source = source.replace(new RegExp(`\t${name} += .*`), `\t${name} = ${value}`)
    harness.write('go.mod', 'module node\n\ngo 1.27\n')
    return gradeOn(task, scenario, source, 'main.go')
  }
  const gradeFlood = (constants: Record<string, string>) =>
    gradeGo('1.1', 'line-of-5', { gossips: 'false', ...constants })
  const gradeSet = (constants: Record<string, string>) =>
    gradeGo('4.1', 'fault-free', { field: '"elements"', ...constants })

  it('passes with a ticker that is already due when the node has started', async () => {
    expect(await gradeFlood({ interval: '10 * time.Millisecond' })).toEqual(passed)
  })

  it('passes with a deadline for each request', async () => {
    expect(await gradeSet({ timer: '"deadline"' })).toEqual(passed)
  })

  it('fails if its read sends a message', async () => {
    expect(await gradeFlood({ onRead: '"send"' })).toEqual(unreadable)
  })

  it("fails if its read's timer keeps sending", async () => {
    expect((await gradeFlood({ onRead: '"send later"' })).verdict).toBe('violated')
  })

  it.each([
    ['starts its ticker', { timer: '"none"', onRead: '"start ticker"' }, dependsOnReads],
    ['enables its gossip', { onRead: '"enable gossip"' }, dependsOnReads],
    ['shortens a long interval', { interval: 'time.Minute', onRead: '"start ticker"' }, dependsOnReads],
    [
      'shortens an interval that was short enough',
      { interval: 'time.Second', onRead: '"start ticker"' },
      passed,
    ],
  ])('whose first read %s', async (_, constants, expected) => {
    expect(await gradeGo('1.5', 'one-way', constants)).toEqual(expected)
  })

  it('passes if our reads only delay its gossip', async () => {
    expect(await gradeSet({ timer: '"After"', interval: '300 * time.Millisecond' })).toEqual(passed)
  })

  it('has no verdict if our reads postpone its gossip', async () => {
    const constants = { timer: '"After beside a ticker"', interval: '300 * time.Millisecond' }
    expect(await gradeSet(constants)).toEqual(disturbed)
  })

  it("has no verdict if it compares our read's wall clock with its own", async () => {
    expect(await gradeFlood({ timer: '"none"', onRead: '"check clock"' })).toEqual(disturbed)
  })

  it("fails for a bug that our reads don't affect", async () => {
    const { verdict } = await gradeFlood({ timer: '"After"', interval: 'time.Second', gossips: 'true' })
    expect(verdict).toBe('violated')
  })
})

describe('a JavaScript node that defers its output', () => {
  function gradeFlood(schedule: string, { setup = '', forwards = 'true' } = {}) {
    const source = `
      let id, neighbors = []
      const seen = new Set(), lines = []
      const timers = require('timers/promises')
      const flush = () => lines.splice(0).forEach((line) => console.log(line))
      function send(dest, body) {
        if (lines.push(JSON.stringify({ src: id, dest, body })) === 1) ${schedule}
      }
      require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, body } = JSON.parse(line)
        id ??= body.node_id
        if (body.type === 'topology') neighbors = body.topology[id]
        if (body.type === 'broadcast' && !seen.has(body.message)) {
          seen.add(body.message)
          for (const peer of neighbors) if (peer !== src && ${forwards}) send(peer, { type: 'broadcast', message: body.message })
        }
        const messages = body.type === 'read' ? [...seen] : undefined
        if (body.msg_id !== undefined) send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, messages })
      })
      ${setup}`
    return gradeOn('1.1', 'line-of-5', source, 'node.cjs')
  }

  it.each([
    'setImmediate(flush)',
    'setImmediate(() => Promise.resolve().then(() => setImmediate(flush)))',
    'timers.setImmediate().then(flush)',
    'timers.scheduler.yield().then(flush)',
    '{ process.stdout.cork(); setImmediate(() => { flush(); process.stdout.uncork() }) }',
    "body.type === 'read_ok' ? setImmediate(flush) : flush()",
  ])('passes with %s', async (schedule) => {
    expect(await gradeFlood(schedule)).toEqual(passed)
  })

  it('passes beside an endless loop of immediates', async () => {
    const setup = 'setImmediate(function spin() { setImmediate(spin) })'
    expect(await gradeFlood('setImmediate(flush)', { setup })).toEqual(passed)
  })

  it('fails for its own bug', async () => {
    const result = await gradeFlood('setImmediate(flush)', { forwards: "src.startsWith('c')" })
    expect(result).toEqual({ verdict: 'violated', reasons: ['value-missing'] })
  })

  it('fails if a read waits for a timeout', async () => {
    expect((await gradeFlood('setTimeout(flush, 1)')).reasons).toContain('unreadable-state')
  })
})

describe('a JavaScript node', () => {
  /** `onLine` runs for every message, including our reads. */
  function gradeJs(onLine: string) {
    const source = `
      let id, peers, timer, idle
      const elements = new Set(), queue = new Set()
      const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
      const gossip = () => peers.forEach((peer) => send(peer, { type: 'merge', elements: [...elements] }))
      require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, body } = JSON.parse(line)
        if (body.type === 'init') [id, peers] = [body.node_id, body.node_ids.filter((peer) => peer !== body.node_id)]
        const before = new Set(elements)
        for (const element of [body.element ?? [], body.elements ?? []].flat()) elements.add(element)
        ${onLine}
        if (body.msg_id !== undefined) send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, elements: [...elements] })
      })`
    return gradeOn('4.1', 'fault-free', source, 'node.cjs')
  }
  const ticks = 'timer ??= setInterval(gossip, 200)'
  const restarts = 'if (!timer) setInterval(() => {}, 50); timer ??= setTimeout(gossip, 100); timer.refresh()'

  it.each([
    ['cancels its timer', `${ticks}; clearTimeout(setTimeout(gossip, 100))`, passed],
    ['leaves a new timer', `${ticks}; setTimeout(() => {}, 5)`, passed],
    ['logs later', `${ticks}; if (body.type === 'read') setImmediate(() => console.error('read'))`, passed],
    ['restarts a watchdog', `${ticks}; clearTimeout(idle); idle = setTimeout(() => {}, 50)`, passed],
    [
      'restarts a timer that applies one queued element at a time',
      `${ticks}
       if (src.startsWith('n')) for (const element of body.elements) if (!before.has(element)) elements.delete(element), queue.add(element)
       clearTimeout(idle)
       idle = setTimeout(() => [...queue].slice(0, 1).forEach((element) => queue.delete(element) && elements.add(element)), 5)`,
      passed,
    ],
    [
      'keeps every node from forgetting its set',
      `${ticks}; if (src.startsWith('c')) clearTimeout(idle), (idle = setTimeout(() => elements.clear() || clearInterval(timer), 3000))`,
      dependsOnReads,
    ],
    [
      'postpones its gossip until after the deadline',
      `timer ??= setInterval(gossip, 100)
       const stopsAt = Date.now() + 5600
       idle ??= setInterval(() => Date.now() > stopsAt && clearInterval(idle), 50)
       if (body.type === 'read') timer.refresh()`,
      passed,
    ],
    ['sends a message', `${ticks}; if (body.type === 'read') gossip()`, unreadable],
    ['starts its timer', `if (body.type === 'read') ${ticks}`, dependsOnReads],
    [
      'enables its gossip',
      "if (body.type === 'read') idle = true; timer ??= setInterval(() => idle && gossip(), 200)",
      dependsOnReads,
    ],
    [
      'empties the set, which also stops its gossip',
      `timer ??= setInterval(() => elements.size > 0 && gossip(), 200)
       if (body.type === 'read') queueMicrotask(() => elements.clear())`,
      { verdict: 'violated', reasons: expect.arrayContaining(['value-disappeared']) },
    ],
    [
      'restarts a timer, but which fails without our reads too',
      `peers = peers.filter((peer) => peer !== 'n3'); ${restarts}`,
      { verdict: 'violated', reasons: ['value-missing'] },
    ],
    ['restarts a timer that other events precede', restarts, passed],
    [
      'notes its time, which postpones its gossip',
      `if (body.type === 'read') idle = Date.now()
       timer ??= setInterval(() => Date.now() - idle < 300 || gossip(), 200)`,
      disturbed,
    ],
  ])('whose read %s', async (_, onLine, expected) => {
    expect(await gradeJs(onLine)).toEqual(expected)
  })
})

it.each([
  ['5.5-lost-update.js', 'generated', 1003, 'wrong-total'],
  ['4.4-delayed-tie-reversed.js', 'race-lww', 1002, 'missing-version'],
  ['2.4-deferred-push-only.js', 'partition', 1001, 'push-only'],
  ['1.1-read-drains-outbox.js', 'line-of-5', 1001, 'value-missing'],
])(
  "%s fails, although it defers work or is hurt by any client's read",
  async (name, scenario, seed, reason) => {
    const [task = ''] = name.split('-')
    const options = await harness.createGradeOptions(task, readProgram(`stdio/${name}`), name)
    const { report } = await replay(options, { task, scenario, seed, shrunk: false })
    expect(report.verdict).toBe('violated')
    expect(report.checks).toContainEqual(expect.objectContaining({ status: 'failed', reason }))
  },
)
