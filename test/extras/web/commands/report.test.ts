import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { expectSuccess, expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import {
  type CommandResult,
  createDirWithWorkspace,
  createTempDir,
  solutionPath,
} from '../../../cli/workbench.ts'

/** Never forwards values. */
const program = `export default (node) => {
  const seen = new Set()
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
`
const runId = '1.1-line-of-5-s1001'
const folder = createTempDir({ 'mine.js': program })
const file = join(folder, 'pages', 'why.html')
let result: CommandResult

beforeAll(async () => {
  result = await runWorkbench(['report', runId, '--file', 'mine.js', '--out', 'pages/why.html'], {
    cwd: folder,
  })
})

describe('report', () => {
  it('writes the page to --out', () => {
    expect(result).toEqual({ code: 0, stdout: `Wrote ${join('pages', 'why.html')}.\n`, stderr: '' })
    expect(readFileSync(file, 'utf8')).toContain('Every value reaches every node')
  })

  it('replaces an earlier report, but not an unrelated page', async () => {
    const cwd = createTempDir({
      'mine.js': program,
      'new.html': readFileSync(file, 'utf8'),
      [`${runId}.html`]: 'mine',
    })
    const args = ['report', runId, '--file', 'mine.js']
    expect((await runWorkbench([...args, '--out', 'new.html'], { cwd })).code).toBe(0)
    expect((await runWorkbench(args, { cwd })).code).toBe(2)
    expect(readFileSync(join(cwd, `${runId}.html`), 'utf8')).toBe('mine')
  })

  it("doesn't overwrite a program", async () => {
    await expectUsageError(`report ${runId} --file mine.js --out mine.js`, 'no-page', folder)
    expect(readFileSync(join(folder, 'mine.js'), 'utf8')).toBe(program)
  })

  it("leaves out the reference solution's source", async () => {
    const cwd = createTempDir()
    await expectSuccess(['report', runId, '--file', solutionPath('solution.ts')], { cwd })
    expect(readFileSync(file, 'utf8')).toContain('seen.add(')
    expect(readFileSync(join(cwd, `${runId}.html`), 'utf8')).not.toContain('seen.add(')
  })

  it('fails if nothing has been graded', async () => {
    await expectUsageError('report', 'not-graded', await createDirWithWorkspace())
  })
})
