import { describe, expect, it } from 'vitest'
import { toCliFailure } from '../../../lib/cli/process/failure.ts'
import { HarnessFailure } from '../../../lib/common/harness-failure.ts'
import { UserError } from '../../../lib/common/user-error.ts'

const invocation = { version: '1.2.3', argv: ['grade', '1.1'] }

describe('toCliFailure', () => {
  it('uses the message and exit code of a UserError', () => {
    const error = new UserError('disk-full', 'The disk is full.', 3)
    expect(toCliFailure(error, invocation)).toEqual({ exitCode: 3, message: 'The disk is full.' })
  })

  it('adds bug report details to an unexpected error', () => {
    const error = new TypeError('x is not a function')
    const { exitCode, message } = toCliFailure(error, invocation)
    expect(exitCode).toBe(3)
    expect(message).toContain('TypeError: x is not a function')
    expect(message).toContain('failure.test.ts')
    expect(message).toContain(`gossip-workbench 1.2.3, Node ${process.version}, ${process.platform}`)
    expect(message).toContain('workbench grade 1.1')
  })

  it('reports a harness failure without a stack trace', () => {
    const error = new HarnessFailure('The scenario "ring" did not lose a message.')
    const { exitCode, message } = toCliFailure(error, invocation)
    expect(exitCode).toBe(3)
    expect(message).toContain(error.message)
    expect(message).not.toContain('failure.test.ts')
  })
})
