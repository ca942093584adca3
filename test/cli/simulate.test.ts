import { describe, expect, it } from 'vitest'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { measureWidth } from './workbench.ts'

async function simulate(line: string): Promise<string> {
  const { code, stdout } = await runWorkbench(['simulate', ...line.split(' ')])
  expect(code).toBe(0)
  return stdout
}

const runJson = async (line: string) => JSON.parse(await simulate(`${line} --json`))

describe('workbench simulate', () => {
  it('lists the newly informed nodes and their senders for each round', async () => {
    const text = await simulate('--nodes 12 --fanout 2')
    expect(text).toMatch(/\n\s+0\s+1\s+0 {2}n1\n\s+1\s+3\s+2 {2}n\d+ from n1, n\d+ from n1\n/)
    expect(text).toMatch(/\d rounds\D+\d+ messages/)
    expect(measureWidth(text)).toBeLessThanOrEqual(80)
  })

  it('is determined by the seed', async () => {
    const [first, sameSeed, otherSeed] = await Promise.all([
      runJson('--nodes 50 --seed 3'),
      runJson('--nodes 50 --seed 3'),
      runJson('--nodes 50 --seed 4'),
    ])
    expect(sameSeed).toEqual(first)
    expect(otherSeed.learned).not.toEqual(first.learned)
  })

  it.each(['push', 'pull', 'push-pull'])('informs every node with %s', async (model) => {
    const result = await runJson(`--nodes 200 --fanout 1 --model ${model}`)
    expect(result).toMatchObject({ model, nodes: 200, informed: 200, coverage: 1 })
    expect(result.byRound[0]).toEqual({ round: 0, informed: 1, messages: 0 })
    expect(result.byRound).toHaveLength(result.rounds + 1)
    expect(result.learned).toHaveLength(200)
    expect(result.learned[0]).toEqual({ node: 0, round: 0, from: null })
    expect(await simulate(`--nodes 200 --fanout 1 --model ${model}`)).toMatch(/\d+\.\d{3}\srounds/)
  })

  it('stops when forwarding dies out, or at the round limit', async () => {
    const once = await runJson('--nodes 300 --model once --fanout 2')
    expect(once.informed).toBeLessThan(300)
    expect(once.messages).toBe(2 * once.informed)
    expect((await runJson('--nodes 300 --rounds 2 --fanout 2')).byRound).toHaveLength(3)
  })

  it('draws the curve of a cluster that is too large to list', async () => {
    const text = await simulate('--nodes 100000 --fanout 1 --model push-pull')
    expect(text).toMatch(/round 0 .*round \d+/)
    expect(text).toMatch(/\d+ rounds/)
    expect(text.split('\n').length).toBeLessThan(60)
  })

  it.each([
    ['', 'no-nodes'],
    ['--nodes 0', /'0' is invalid/],
    ['--nodes 100000000', 'too-many-nodes'],
    ['--nodes 5 --model shout', /Allowed choices are push, pull, push-pull, once/],
    ['--nodes 5 --fanout 5', 'fanout-too-large'],
    ['--nodes 5 --crashed 5', 'nobody-alive'],
  ])('rejects "%s"', async (args, error) => {
    await expectUsageError(`simulate ${args}`, error)
  })
})
