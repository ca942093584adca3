import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { deliveryTimes, eventsOfKind, getLogs, simulateProgram } from '../../support/run.ts'
import { crash, pause, sendNotesAt } from '../fixtures.ts'

/** Sends n2 a numbered note on each "go", and logs the notes that it receives. */
function numberedNoteSender(node: Node): void {
  let sent = 0
  node.on('go', () => {
    node.send('n2', { type: 'note', number: ++sent })
    return { type: 'go_ok' }
  })
  node.on('note', ({ number }) => node.log(`note ${number}`))
}

describe('a paused node', () => {
  it('receives queued messages in order when it resumes', () => {
    const run = sendNotesAt([100, 150, 160], [pause('n2', 100, 200)], numberedNoteSender)
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([200, 200, 200])
    expect(getLogs(run, 'n2')).toEqual(['note 1', 'note 2', 'note 3'])
  })

  it('is paused for a half-open interval', () => {
    const run = sendNotesAt([90, 189, 190], [pause('n2', 100, 200)])
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([200, 200, 200])
    expect(eventsOfKind(run, 'resume')).toMatchObject([{ at: 200, node: 'n2' }])
  })

  it('replies to a client after resuming', () => {
    const run = sendNotesAt([150], [pause('n1', 100, 200)])
    expect(run.index.operations[0]?.reply?.at).toBe(200)
  })

  it('handles overdue timers and messages in their original order', () => {
    const main = (node: Node) => {
      numberedNoteSender(node)
      if (node.id === 'n2') node.after(130, () => node.log('timer'))
    }
    const run = sendNotesAt([110, 130], [pause('n2', 100, 200)], main)
    expect(getLogs(run, 'n2')).toEqual(['note 1', 'timer', 'note 2'])
  })

  it('coalesces missed interval ticks into one', () => {
    const main = (node: Node) => {
      const startedAt = node.now()
      node.every(30, () => node.log(node.now() - startedAt))
    }
    const run = simulateProgram(main, { nodes: ['n1'], faults: [pause('n1', 100, 200)], until: 270 })
    expect(getLogs(run)).toEqual(['30', '60', '90', '200', '230', '260'])
  })

  it('drops its queued messages if it crashes', () => {
    const run = sendNotesAt([110], [pause('n2', 100, 200), crash('n2', 150)])
    expect(eventsOfKind(run, 'drop')).toMatchObject([{ at: 150, dest: 'n2', reason: 'crashed' }])
    expect(run.index.serverMessages[0]?.deliveries).toEqual([])
  })

  it('does not delay other nodes', () => {
    const run = sendNotesAt([110], [pause('n1', 120, 200)])
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([120])
  })
})
