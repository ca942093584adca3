import path from 'node:path'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { runWorkbench } from './in-process.ts'

const programs = path.join(findPackageRoot(), 'solutions/1-naive-broadcast/1-basic-broadcast')

it('dev power counts how many seeds let a program pass', async () => {
  const files = ['solution.ts', 'mistakes/no-dedup.ts'].map((file) => path.join(programs, file))
  const { code, stdout } = await runWorkbench([
    'dev',
    'power',
    '--task',
    '1.1',
    '--seeds',
    '2',
    '--json',
    ...files,
  ])
  expect(code).toBe(1)
  expect(JSON.parse(stdout)).toEqual([
    { task: '1.1', program: 'solution', seeds: 2, passed: 2, passedWith: [1, 2], atMost: 1 },
    {
      task: '1.1',
      program: 'no-dedup',
      seeds: 2,
      passed: 0,
      passedWith: [],
      atMost: expect.closeTo(0.575, 3),
    },
  ])
})

it('dev power asks for the task of the programs it is given', async () => {
  const { code, stderr } = await runWorkbench(['dev', 'power', path.join(programs, 'solution.ts')])
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr: 'Say which task the programs are of, such as --task 1.1.\n',
  })
})
