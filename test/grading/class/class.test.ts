import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { allTasks } from '../../../lib/course/track/load.ts'
import stubHashes from '../../../lib/course/track/stub-hashes.json'
import { hashStub } from '../../../lib/course/track/stubs.ts'
import { pageFile } from '../../../lib/grading/class/report-folder.ts'
import { isInShard, parseShard } from '../../../lib/grading/class/shard.ts'
import { track } from '../../cli/workbench.ts'

it('gives every learner a distinct, portable page name', () => {
  const collidingName = pageFile('Ada').replace('.html', '')
  const names = ['ada', 'Ada', 'ADA', 'a/da', '../ada', 'index', '.ada', 'Ада', 'con?', collidingName]
  const files = names.map(pageFile)
  expect(new Set([...files, 'index.html']).size).toBe(names.length + 1)
  expect(files.filter((file) => !/^[a-z0-9][a-z0-9.-]*$/.test(file))).toEqual([])
  expect(files[0]).toBe('ada.html')
})

it('puts each learner in exactly one shard, and balances the shards', () => {
  const learners = Array.from({ length: 200 }, (_, index) => `learner-${index}`)
  const shards = [1, 2, 3].map((part) => learners.filter((learner) => isInShard({ part, of: 3 }, learner)))
  expect(shards.flat().sort()).toEqual(learners.toSorted())
  expect(Math.min(...shards.map(({ length }) => length))).toBeGreaterThan(40)
  expect(['0/3', '4/3', '3', '1/0', '-1/3'].map(parseShard)).toEqual(Array(5).fill(undefined))
})

it('lists the hash of every current stub in stub-hashes.json', () => {
  // If this fails, append the new hashes. Keep the old ones, which identify stubs from earlier releases.
  const hashes = allTasks(track).map(({ folder }) => hashStub(readFileSync(join(folder, 'stub.ts'), 'utf8')))
  expect(hashes.filter((hash) => !stubHashes.includes(hash))).toEqual([])
})
