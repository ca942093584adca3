import { truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { readPlanFile, serializePlanFile } from '../../../lib/playground/play/plan-file.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { buildSeededPlan } from '../../../lib/rules/grader/planned-runs.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createTempDir } from '../../cli/workbench.ts'

const folder = createTempDir({ 'notes.json': '{}', 'folder.plan.json/file': '' })
const file = join(folder, 'test.plan.json')

const plan: Plan = {
  scenario: 'playground',
  seed: 1,
  nodes: ['n1', 'n2'],
  latency: { kind: 'constant', ms: 10 },
  faults: [],
  operations: [],
  until: 1000,
  contract: {},
}
const valid = serializePlanFile({ task: '1.1', plan })
const withFields = (fields: object) => serializePlanFile({ task: '1.1', plan: { ...plan, ...fields } })
const withRequest = (json: string) =>
  valid.replace('"operations": []', `"operations": [{"at":1,"client":"c1","node":"n1","body":${json}}]`)

function read(text: string | Buffer) {
  writeFileSync(file, text)
  return readPlanFile(file)
}

it.each(allTasks(loadTrack()))('every graded plan of task $number survives a round trip', async (task) => {
  const grader = await loadGrader(findPackageRoot(), task)
  for (const scenario of grader.scenarios) {
    const contents = { task: task.number, plan: buildSeededPlan(scenario, 1001) }
    // Programs can observe the order of keys, so compare the JSON.
    expect(JSON.stringify(await read(serializePlanFile(contents)))).toBe(JSON.stringify(contents))
  }
})

it('accepts the skew of a node that shrinking removed', async () => {
  expect(await read(withFields({ skew: { n3: 5 } }))).toMatchObject({ plan: { skew: { n3: 5 } } })
})

describe('an invalid plan file', () => {
  const everyLink = { from: Array(200).fill('n1'), to: Array(200).fill('n2') }
  it.each([
    ['invalid JSON', valid.slice(0, 50)],
    ["isn't UTF-8", Buffer.from(withRequest('{"type":"add","value":"café"}'), 'latin1')],
    ['may be UTF-16', Buffer.from(valid, 'utf16le')],
    ['expected object, but got null', 'null'],
    ['format: ', '{"name":"a package"}'],
    ['version: expected 1, but got 0', valid.replace('"version": 1', '"version": 0')],
    ['task: ', valid.replace('"1.1"', '"9.9"')],
    ['plan.nodes: ', withFields({ nodes: ['n1', 'n1'] })],
    ['plan.nodes[0]: ', withFields({ nodes: ['constructor'] })],
    ['plan.latency: this field is required', withFields({ latency: undefined })],
    ['plan.latency.max: ', withFields({ latency: { kind: 'uniform', min: 5, max: 1 } })],
    ['plan.until: expected number to be >=0, but got -1', withFields({ until: -1 })],
    ['plan.until: ', withFields({ until: 1e15 })],
    ['plan.untill: unknown field', withFields({ untill: 1 })],
    ['plan.expects.convergeWithin: unknown field', withFields({ expects: { convergeWithin: 1 } })],
    ['plan.topology.n3: ', withFields({ topology: { n3: [] } })],
    ['plan.caps.events: ', withFields({ caps: { events: 1e12 } })],
    ['plan.contract.add.value: ', withFields({ contract: { add: { value: 'toString' } } })],
    ['plan.faults[0].kind: ', withFields({ faults: [{ kind: 'flood' }] })],
    ['plan.faults[0].node: ', withFields({ faults: [{ kind: 'crash', node: 'n3', at: 1 }] })],
    ['plan.faults[0].to: ', withFields({ faults: [{ kind: 'pause', node: 'n1', from: 2, to: 1 }] })],
    [
      'plan.faults: ',
      withFields({
        faults: [{ kind: 'partition', name: 'p', from: 0, to: 1, links: Array(26).fill(everyLink) }],
      }),
    ],
    ['plan.polls[0].everyMs: ', withFields({ polls: [{ from: 0, everyMs: 0, rounds: [[]] }] })],
    ['plan.polls: ', withFields({ until: 1e7, polls: [{ from: 0, everyMs: 1, rounds: [[]] }] })],
    ['plan.operations[0].body.__proto__: ', withRequest('{"type":"add","__proto__":{}}')],
    ['plan.operations[0].body.value: ', withRequest('{"type":"add","value":1e999}')],
    ['levels deep', withRequest(`{"type":"add","value":${'['.repeat(1e5)}${']'.repeat(1e5)}}`)],
  ])('is rejected with "%s"', async (detail, text) => {
    await expect(read(text)).rejects.toMatchObject({
      code: 'invalid-plan-file',
      exitCode: 2,
      message: expect.stringContaining(detail),
    })
  })

  it('is rejected if it is missing, a folder or huge', async () => {
    await expect(readPlanFile(join(folder, 'no.plan.json'))).rejects.toMatchObject({ code: 'no-file' })
    await expect(readPlanFile(join(folder, 'folder.plan.json'))).rejects.toMatchObject({
      code: 'is-a-folder',
    })
    truncateSync(file, 17e6)
    await expect(readPlanFile(file)).rejects.toThrow('16 MB')
  })
})
