import { dirname } from 'node:path'
import { expect, it } from 'vitest'
import { runExerciseTest } from '../../lib/grading/grade/exercise-test.ts'
import { buildJob } from '../../lib/grading/grade/job.ts'
import { formatExerciseCommand } from '../../lib/render/wording/commands.ts'
import { differences } from '../../lib/report/rule-schemas.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'
import { runWorkbench } from './in-process.ts'

const harness = await setUpHarness()

/** A shorter version of exercise 4's test. */
const test = { workload: 'g-counter', nodeCount: 3, timeLimit: 1, rate: 50 }

const createCounter = (beforeRead: string) => `let id
  const waiting = []
  const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
  const kv = (body) => new Promise((resolve) => send('seq-kv', { key: 'sum', ...body, msg_id: waiting.push(resolve) }))
  const get = async () => (await kv({ type: 'read' })).value ?? 0
  require('readline').createInterface(process.stdin).on('line', async (line) => {
    const { src, dest, body } = JSON.parse(line)
    id = dest
    if (src === 'seq-kv') return waiting[body.in_reply_to - 1](body)
    while (body.type === 'add') {
      const from = await get()
      if ((await kv({ type: 'cas', from, to: from + body.delta, create_if_not_exists: true })).type === 'cas_ok') break
    }
    const fields = body.type === 'read' ? { value: await ${beforeRead}.then(get) } : {}
    send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields })
  })`

async function testCounter(beforeRead: string) {
  const job = await buildJob(
    await harness.createGradeOptions('5.5', createCounter(beforeRead), 'node.cjs'),
    [],
  )
  if (job.bundled.kind !== 'built') throw new Error('The node must build')
  const exercise = { name: '', test, requests: [], differences: [] }
  return { file: job.file, ...(await runExerciseTest(job, job.bundled.bundle, exercise)) }
}

it('counts the runs that a node passed', async () => {
  const result = await testCounter("kv({ type: 'write', key: id, value: waiting.length })")
  expect(result.testResult).toEqual({ outcome: 'passed', runs: 10 })
})

it('fails a counter that reads twice and is lucky on the first seed, and suggests the failing run', async () => {
  const { file, ...result } = await testCounter('get()')
  expect(result.testResult?.outcome).toBe('failed')
  expect(result.testResult?.runs).toBeGreaterThan(1)
  const command = formatExerciseCommand({ exercise: '', rules: [], ...result }, 'node.cjs')
  const { stdout } = await runWorkbench(`${command.replace('npx workbench ', '')} --json`, {
    cwd: dirname(file),
  })
  expect(JSON.parse(stdout).runs).toEqual([{ seed: result.testResult?.runs, valid: false }])
})

it('reads the differences of an older report, without its claim', () => {
  const saved = { exercise: 'exercise 4', rules: [], test }
  expect(differences.parse({ ...saved, isCorrect: true })).toEqual(saved)
})
