import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import type { Report } from '../../lib/grading/grade/report.ts'
import { runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir } from './workbench.ts'

const gset = (name: string) =>
  path.join(findPackageRoot(), 'solutions', '4-epidemic-crdts', '1-gset', `${name}.ts`)
const explore = (name: string, ...more: string[]) =>
  runWorkbench(['explore', '4.1', '--file', gset(name), '--seconds', '100', ...more], {
    cwd: createTempDir(),
  })

describe('explore', () => {
  it('says of which sizes every schedule was tried, and what a schedule is', async () => {
    const { code, stdout } = await explore('solution', '--nodes', '2', '--values', '1', '--faults', '1')
    expect(code).toBe(0)
    expect(collapseWhitespace(stdout)).toMatch(
      /^✓ All \d+ schedules of 2 nodes and 1 value with at most 1 fault: none breaks it\. Schedules differ in/,
    )
  })

  it('shows the shortest schedule that breaks a program, which can be replayed though nothing is kept', async () => {
    const { code, stdout } = await explore('mistakes/tells-once')
    expect(code).toBe(1)
    expect(collapseWhitespace(stdout)).toContain(
      'A schedule with 2 nodes, 1 value, 1 fault breaks this program for 4.1.',
    )
    expect(collapseWhitespace(stdout)).toMatch(
      /1\. 0\.00 s c1 sent .* to n1\. 2\. 0\.20 s n1 sent .* to n2\. The network lost/,
    )
    const [, id = ''] = /npx workbench replay (\S+)/.exec(stdout) ?? []
    expect(id).toBe('4.1-any-schedule-s211')
    const replayed = await runWorkbench(['replay', id, '--file', gset('mistakes/tells-once')], {
      cwd: createTempDir(),
    })
    expect(replayed.code).toBe(1)
  })

  it('tells apart mistakes that look alike in the shortest schedule', async () => {
    const { report }: { report: Report } = JSON.parse((await explore('mistakes/no-timer', '--json')).stdout)
    expect(report.mistakes.map(({ slug }) => slug)).toEqual(['no-timer'])
  })

  it('counts the same for a program that keeps its state in a global', async () => {
    const global = changed(
      'const elements = new Set<Element>()',
      'const elements = (globalThis.kept ??= new Set())',
    )
    const finished = async (file: string) => {
      const args = '--nodes 2 --values 1 --faults 0 --seconds 100 --json'.split(' ')
      return JSON.parse((await runWorkbench(['explore', '4.1', '--file', file, ...args])).stdout).finished
    }
    const plain = await finished(gset('solution'))
    expect(plain).toHaveLength(1)
    expect(await finished(global)).toEqual(plain)
  })

  it("doesn't hold its own microseconds against a program that is exactly at a rate limit", async () => {
    const file = path.join(
      findPackageRoot(),
      'solutions/1-naive-broadcast/5-partition-healing/variants/digest.js',
    )
    const size = '--nodes 3 --values 1 --faults 1 --seconds 100'.split(' ')
    const { stdout } = await runWorkbench(['explore', '1.5', '--file', file, ...size])
    expect(collapseWhitespace(stdout)).toContain('with at most 1 fault: none breaks it')
  })

  it('refuses a task whose schedules it does not know, and names those that it does', async () => {
    const { code, stderr } = await runWorkbench(['explore', '2.1'], { cwd: createTempDir() })
    expect(code).toBe(2)
    expect(stderr).toMatch(/^Schedules can be searched in .*4\.1.*, but not in 2\.1\.$/m)
  })
})

describe('the star for a search', () => {
  const graded = async (file: string) => {
    const { stdout } = await runWorkbench(['grade', '4.1', '--file', file, '--json'])
    const { verdict, stars, checks }: Report = JSON.parse(stdout).reports[0]
    return { verdict, stars, ...checks.find(({ id }) => id === 'schedules') }
  }

  it('says what was proved', async () => {
    const { stars, message } = await graded(gset('solution'))
    expect(stars).toBe(1)
    expect(message).toMatch(/^Proved for 2 nodes, 2 values, 1 fault/)
  })

  it('is missed by a program whose mistake a third node hides, which still passes', async () => {
    const greetsOnce = changed(
      /node\.every\(gossipIntervalMs, \(\) => \{\s+for \(const peer of node\.peers\)/,
      `const met = new Set()
       node.on('hello', (_, { src }) => void met.add(src))
       for (const peer of node.peers) node.send(peer, { type: 'hello' })
       node.every(gossipIntervalMs, () => { for (const peer of met)`,
    )
    const star = await graded(greetsOnce)
    expect(star).toMatchObject({ verdict: 'passed', stars: 0, status: 'failed' })
    expect(star.reason).toBe('schedule-fails-check')
    expect(star.steps).toContainEqual(
      expect.objectContaining({ kind: 'send', at: 0, link: expect.anything() }),
    )
    expect((await runWorkbench(['replay', `${star.replay}`, '--file', greetsOnce])).code).toBe(1)
  })
})

/** A file with the solution of 4.1, changed in one place. */
function changed(from: string | RegExp, to: string): string {
  const [file, source] = [path.join(createTempDir(), 'program.ts'), readFileSync(gset('solution'), 'utf8')]
  expect(source).toMatch(from)
  writeFileSync(file, source.replace(from, to))
  return file
}
