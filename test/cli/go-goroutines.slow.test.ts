import { describe, expect, it } from 'vitest'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { addGoModule, findCommentedLine } from '../support/go-module.ts'
import { readProgram } from '../support/program-files.ts'
import { runWorkbench } from './in-process.ts'
import { collapseWhitespace, createDirWithWorkspace } from './workbench.ts'

const source = readProgram('go/1.1-blocked-goroutines.go')
const locate = (comment: string) => `main.go:${findCommentedLine(source, comment)}.`
const lockTopic = 'Locks and blocked goroutines'

async function gradeWithBug(bug: string) {
  const cwd = await createDirWithWorkspace(addGoModule({ 'main.go': source.replace('"none"', `"${bug}"`) }))
  const { code, stdout } = await runWorkbench('grade 1.1 --file main.go --seed 1', {
    cwd,
    env: { COLUMNS: '120' },
  })
  expect(code).toBe(1)
  const hint = await runWorkbench('hint 1.1', { cwd })
  return { report: collapseWhitespace(stdout), hint: hint.stdout }
}

describe.skipIf(!(await hasGoToolchain()))("a Go node that doesn't reply", { timeout: 600_000 }, () => {
  it.each([
    ['forgotten-unlock', /waiting for a mutex at main\.go:\d+/, 'learn locks'],
    ['lock-across-rpc', `waiting for a reply at ${locate('waits for a peer')}`, 'waits for a peer'],
    ['locks-twice', `broadcast handler is waiting for a mutex at ${locate('count locks')}`, 'learn locks'],
    ['defers-in-loop', `waiting for a mutex at ${locate('locks in a loop')}`, 'locks in a loop'],
    ['defers-in-ticker', /waiting for a mutex at main\.go:\d+/, 'locks on a tick'],
    ['nil-channel', /nil channel at main\.go:\d+.*func main\(\).*Likely cause: Nil channel/, 'sends on nil'],
    ['read-leaks-lock', `waiting for a mutex at ${locate('read locks')}`, 'read locks'],
    [
      'blocked-init',
      `init handler is waiting to receive from a channel at ${locate('init waits')}`,
      'init waits',
    ],
    [
      'channel-send',
      `broadcast handler is waiting to send on a channel at ${locate('sends on a channel')}`,
      'sends on a channel',
    ],
  ])('is shown where it waits, with a hint about locks: %s', async (bug, phrase, markedLine) => {
    const { report, hint } = await gradeWithBug(bug)
    expect(report).toMatch(phrase)
    expect(report).toContain(` ${findCommentedLine(source, markedLine)}▌`)
    expect(report).not.toMatch(/Missing reply|returns the reply/)
    expect(hint).toContain(lockTopic)
  })

  it('has a missing reply if its handler returned', async () => {
    const { report, hint } = await gradeWithBug('no-reply')
    expect(report).toContain('Missing reply')
    expect(report).not.toContain('waiting')
    expect(hint).not.toContain(lockTopic)
  })

  it("doesn't blame a handler that has replied, and is still waiting", async () => {
    const { report } = await gradeWithBug('no-reply-to-repeat')
    expect(report).toContain('Missing reply')
    expect(report).not.toContain('Blocked handler')
  })
})

it.skipIf(!(await hasGoToolchain()))(
  'shows the peer whose gossip waits for a reply that was lost',
  async () => {
    const program = readProgram('go/5.5-gossip-without-deadline.go')
    const cwd = await createDirWithWorkspace(addGoModule({ 'main.go': program }))
    const { stdout } = await runWorkbench('grade 5.5 --file main.go --seed 1', {
      cwd,
      env: { COLUMNS: '120' },
    })
    expect(collapseWhitespace(stdout)).toContain(
      `A goroutine of n1 is waiting for a reply at main.go:${findCommentedLine(program, 'has no deadline')}.`,
    )
  },
)

describe.skipIf(!(await hasGoToolchain()))('a Go node that invents a value', { timeout: 600_000 }, () => {
  it('shows its read handler, which may have done that', async () => {
    const { report } = await gradeWithBug('read-invents-value')
    expect(report).toContain(` ${findCommentedLine(source, 'invents a value')}▌`)
  })

  it('shows the timer that did that, although no read usually follows it', async () => {
    const { report } = await gradeWithBug('timer-invents-value')
    expect(report).toMatch(/A timer fired on n\d/)
    expect(report).toContain(`${findCommentedLine(source, 'sets a timer')}▌ time.AfterFunc`)
  })
})
