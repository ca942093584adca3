import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/0-warm-up/1-echo/grader.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)

const values: Json[] = ['hello', 0, '', 1, false, true, null, [[], 1, null], { a: 1 }]

/** Sends the values sequentially from one client, or concurrently from one client each. */
function simulate(main: ProgramMain, { concurrent = false } = {}) {
  const operations = values.map((echo, index) => ({
    at: 100,
    node: 'n1',
    client: `c${concurrent ? index + 1 : 1}`,
    body: { type: 'echo', echo },
  }))
  return simulateProgram(main, { operations, until: 60_000, contract: { echo: { echo: 'any' } } })
}

const replyWith =
  (transform: (echo: Json) => unknown): ProgramMain =>
  (node) => {
    node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo: transform(echo) }))
  }
const neverReplies: ProgramMain = (node) => node.on('echo', () => {})

describe('value-as-text', () => {
  it.each<[string, (echo: Json) => unknown]>([
    ['String', (echo) => String(echo)],
    ['JSON.stringify', (echo) => (typeof echo === 'string' ? echo : JSON.stringify(echo))],
    ['indented JSON', (echo) => (typeof echo === 'string' ? echo : JSON.stringify(echo, null, 2))],
  ])('is detected for %s', (_, transform) => {
    expect(evidence('value-as-text', simulate(replyWith(transform)))).toBeDefined()
  })

  it.each<[string, (echo: Json) => unknown]>([
    ['strings change too', (echo) => JSON.stringify(echo)],
    ['only numbers are converted', (echo) => (typeof echo === 'number' ? String(echo) : echo)],
    ['arrays become an unrelated string', (echo) => (Array.isArray(echo) ? 'list' : String(echo))],
    ['all non-strings become an unrelated string', (echo) => (typeof echo === 'string' ? echo : 'unrelated')],
  ])('is not detected if %s', (_, transform) => {
    expect(evidence('value-as-text', simulate(replyWith(transform)))).toBeUndefined()
  })
})

describe('empty-values', () => {
  it('is detected if only falsy values are replaced', () => {
    expect(evidence('empty-values', simulate(replyWith((echo) => echo || 'default')))).toBeDefined()
  })

  const ignoresFalsy: ProgramMain = (node) => {
    node.on('echo', ({ echo }) => (echo ? { type: 'echo_ok', echo } : undefined))
  }

  it('is detected if only falsy values get no reply', () => {
    expect(evidence('empty-values', simulate(ignoresFalsy, { concurrent: true }))).toBeDefined()
  })

  it('is distinguished from answers-nothing', () => {
    expect(evidence('answers-nothing', simulate(ignoresFalsy, { concurrent: true }))).toBeUndefined()
    expect(evidence('answers-nothing', simulate(neverReplies, { concurrent: true }))).toBeDefined()
  })

  it('is not detected if some falsy values survive or truthy ones are lost', () => {
    expect(evidence('empty-values', simulate(replyWith((echo) => echo ?? 'default')))).toBeUndefined()
    expect(evidence('empty-values', simulate(replyWith(() => 'default')))).toBeUndefined()
  })
})

describe('last-request', () => {
  const replyAfterDelay =
    (overwrites: boolean): ProgramMain =>
    (node) => {
      let last: Json
      node.on('echo', ({ echo }, message) => {
        if (overwrites || last === undefined) last = echo
        node.after(5, () => node.reply(message, { type: 'echo_ok', echo: last }))
      })
    }

  it('is detected if a concurrent request overwrites the value', () => {
    expect(evidence('last-request', simulate(replyAfterDelay(true), { concurrent: true }))).toBeDefined()
  })

  it('is not detected if the value is from an earlier request', () => {
    expect(evidence('last-request', simulate(replyAfterDelay(false), { concurrent: true }))).toBeUndefined()
  })

  it('is not detected for sequential requests from one client', () => {
    const returnsLaterValue = replyWith((echo) => (echo === 0 ? 1 : echo))
    expect(evidence('last-request', simulate(replyAfterDelay(true)))).toBeUndefined()
    expect(evidence('last-request', simulate(returnsLaterValue))).toBeUndefined()
  })
})

describe('same-type', () => {
  it('is detected if the handler returns the request', () => {
    const main: ProgramMain = (node) => node.on('echo', (body) => body)
    expect(evidence('same-type', simulate(main))).toBeDefined()
  })

  it('is not detected for an error reply', () => {
    const run = simulate(() => {})
    expect(evidence('same-type', run)).toBeUndefined()
  })
})

describe('no-in-reply-to', () => {
  it('is detected if node.send replaces the reply', () => {
    const main: ProgramMain = (node) =>
      node.on('echo', ({ echo }, { src }) => node.send(src, { type: 'echo_ok', echo }))
    expect(evidence('no-in-reply-to', simulate(main))).toBeDefined()
  })

  it('is not detected for a missing reply or an extra message', () => {
    expect(evidence('no-in-reply-to', simulate(neverReplies))).toBeUndefined()
    const sendsExtra: ProgramMain = (node) =>
      node.on('echo', ({ echo }, { src }) => {
        node.send(src, { type: 'note' })
        return { type: 'echo_ok', echo }
      })
    expect(evidence('no-in-reply-to', simulate(sendsExtra))).toBeUndefined()
  })
})
