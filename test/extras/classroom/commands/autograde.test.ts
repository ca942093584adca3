import { existsSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findClassroomPrefix } from '../../../../lib/extras/classroom/intake/export-names.ts'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir, solutionPath, spawnWorkbench } from '../../../cli/workbench.ts'
import { gradeClass, passing } from './class-fixtures.ts'

const copy = readFileSync(solutionPath('solution.ts'), 'utf8')
const copiedFile = 'solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
const read = (...path: string[]) => readFileSync(join(...path), 'utf8')
const env = {
  CLASSROOM: 'systems',
  ASSIGNMENT: 'gossip',
  ASSIGNMENT_TYPE: 'individual',
  OWNER: 'ada',
  SUBMISSION_TAG: 'submit/1',
  COMMIT_URL: 'https://example.com/commit',
  RELEASE_URL: 'https://example.com/release',
}

it('scores passing, unbuildable, empty and missing programs for Gradescope, and hides a match', async () => {
  const cwd = createTempDir({ 'in/1.1.ts': copy, 'in/1.2.ts': 'export default (', 'in/1.3.ts': '\n' })
  const command = 'autograde in --for gradescope --output out --task 1.1 1.2 1.3 1.4 --points 1.1=2.5 1.2=4'
  const { code, stdout } = await runWorkbench(`${command} --seed 7`, { cwd })
  expect(code).toBe(0)
  expect(stdout).toContain(`1.1: 100% of ${copiedFile}`)
  expect(read(cwd, 'out/results.json')).not.toMatch(/solutions\/|"visibility"/)
  expect(JSON.parse(read(cwd, 'out/results.json'))).toMatchObject({
    score: 2.5,
    stdout_visibility: 'hidden',
    tests: [
      { number: '1.1', score: 2.5, status: 'passed' },
      { number: '1.2', score: 0, max_score: 4, status: 'failed' },
      expect.not.objectContaining({ score: 0 }),
      { number: '1.4', score: 0, max_score: 1, status: 'failed' },
    ],
  })
})

it('prints no match for Classroom 50, where the learner reads the output', async () => {
  const cwd = createTempDir({ '1.1.ts': copy })
  const { stdout } = await runWorkbench('autograde . --for classroom50 --task 1.1 --seed 7', { cwd, env })
  expect(stdout).toBe('Wrote result.json\nWrote release-body.md\n')
})

it('replaces a forged Classroom 50 result', async () => {
  const cwd = createTempDir({ '0.1.ts': passing, 'result.json': '{"score":99}' })
  await runWorkbench('autograde . --for classroom50 --task 0.1 1.1 --points 0.1=3', { cwd, env })
  expect(JSON.parse(read(cwd, 'result.json'))).toEqual({
    schema: 'classroom50/result/v1',
    classroom: 'systems',
    assignment: 'gossip',
    assignment_type: 'individual',
    owner: 'ada',
    submission: 'submit/1',
    commit: env.COMMIT_URL,
    release: env.RELEASE_URL,
    review: env.COMMIT_URL,
    datetime: expect.stringMatching(/^[\d-]{10}T[\d:]{8}Z$/),
    score: 3,
    'max-score': 4,
    tests: [
      { 'test-name': expect.stringMatching(/^0\.1 /), passed: true, score: 3, 'max-score': 3 },
      { 'test-name': expect.stringMatching(/^1\.1 /), passed: false, score: 0, 'max-score': 1 },
    ],
  })
})

it.skipIf(process.platform === 'win32')(
  "scores an empty folder, and doesn't write through a symlink",
  async () => {
    const cwd = createTempDir({})
    const target = join(createTempDir({}), 'target')
    symlinkSync(target, join(cwd, 'result.json'))
    await runWorkbench('autograde . --for classroom50 --task 0.1', { cwd, env })
    expect(JSON.parse(read(cwd, 'result.json')).score).toBe(0)
    expect(existsSync(target)).toBe(false)
  },
)

it('writes no score for a Go program if the machine has no Go', async () => {
  const cwd = createTempDir({ 'in/0.1.go': 'package main\nfunc main() {}\n' })
  const args = 'autograde in --for gradescope --task 0.1'.split(' ')
  expect((await spawnWorkbench(args, { cwd, env: { PATH: cwd } })).code).toBe(3)
  expect(existsSync(join(cwd, 'results.json'))).toBe(false)
})

it.each([
  ['--for gradescope', 'autograde-options'],
  ['--for classroom50 --task 0.1 --points 0.1=1.5', 'no-points'],
  ['--for classroom50 --task 0.1', 'no-classroom-variable'],
])('autograde rejects %s with %s', async (options, errorCode) => {
  await expectUsageError(['autograde', '.', ...options.split(' ')], errorCode, createTempDir({}))
})

it("recognizes the folder of Classroom 50's download", () => {
  expect(findClassroomPrefix('ds-hw1_submissions_2026_12_01_T_09_30_00', ['ds-hw1-ada'])).toBe('ds-hw1-')
})

it('class says what copy detection can miss, even without a match', async () => {
  const cwd = createTempDir({ 'in/ada/1.1.ts': '' })
  const { stdout } = await gradeClass(cwd, [])
  for (const text of [stdout, read(cwd, 'out/index.html')]) expect(text).toContain('Copy detection can miss')
})

it('class shows a match only to the teacher, and keeps the grade', async () => {
  const cwd = createTempDir({ 'in/ada/1.1.ts': copy })
  const { rows } = await gradeClass(cwd, [])
  expect(rows).toMatchObject([
    { verdict: 'passed', match: expect.stringContaining(copiedFile), match_percent: '100' },
  ])
  expect(read(cwd, 'out/index.html')).toContain(copiedFile)
  expect(read(cwd, 'out/ada.html')).not.toContain(copiedFile)
})
