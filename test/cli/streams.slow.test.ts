import { spawnSync } from 'node:child_process'
import { closeSync, existsSync, openSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { isWindows } from '../support/platform.ts'
import { runWorkbench } from './in-process.ts'
import {
  createTempDir,
  escapeSequence,
  executable,
  measureWidth,
  solutionPath,
  spawnWorkbench,
  startWorkbench,
  waitForExit,
} from './workbench.ts'

describe.concurrent('stdout', () => {
  it('can be closed early, as by `| head`, without an error', async () => {
    const child = startWorkbench(['show', '1.1', '--all'])
    child.stdout?.destroy()
    expect(await waitForExit(child)).toEqual({ code: 0, stdout: '', stderr: '' })
  })

  it('can be closed early without changing the exit code', async () => {
    const child = startWorkbench(['grade', '1.1', '--file', solutionPath('mistakes/never-forwards.ts')])
    child.stdout?.destroy()
    expect(await waitForExit(child)).toEqual({ code: 1, stdout: '', stderr: '' })
  })

  it.skipIf(!existsSync('/dev/full'))('reports a full disk with exit code 3', async () => {
    const full = openSync('/dev/full', 'w')
    try {
      const child = startWorkbench(['list'], { stdio: ['ignore', full, 'pipe'] })
      const { code, stderr } = await waitForExit(child)
      expect(code).toBe(3)
      expect(stderr).toContain('disk is full')
    } finally {
      closeSync(full)
    }
  })

  it('has no color when piped, even with FORCE_COLOR', async () => {
    const failing = ['replay', '1.1-ring-of-6-s1', '--file', solutionPath('mistakes/never-forwards.ts')]
    const env = { FORCE_COLOR: '1', COLORTERM: 'truecolor' }
    const results = await Promise.all([spawnWorkbench(['list'], { env }), spawnWorkbench(failing, { env })])
    for (const { stdout, stderr } of results) expect(stdout + stderr).not.toMatch(escapeSequence)
  })

  it.each([
    ['55', 55],
    ['120', 120],
    ['19', 80],
    ['501', 80],
    ['60.5', 80],
    ['wide', 80],
    ['', 80],
  ])('with COLUMNS=%j wraps at %i columns when piped', async (COLUMNS, width) => {
    const { stdout } = await runWorkbench('mistakes no-dedup', { env: { COLUMNS } })
    const widest = measureWidth(stdout)
    expect(widest).toBeLessThanOrEqual(width)
    expect(widest).toBeGreaterThan(width - 10)
  })

  it('is ASCII in the C locale', async () => {
    const { stdout } = await spawnWorkbench(['list'], { env: { LANG: 'C' } })
    expect(stdout).not.toMatch(/[^\n -~]/)
  })
})

describe.concurrent('a deleted working directory', () => {
  it.skipIf(isWindows)('is a usage error', async () => {
    const folder = createTempDir()
    const script = 'mkdir gone && cd gone && rmdir ../gone && exec "$0" "$1" list'
    const { status, stderr } = spawnSync('sh', ['-c', script, process.execPath, executable], { cwd: folder })
    expect(status).toBe(2)
    expect(stderr.toString()).toMatch(/^.*folder.*\n$/)
  })
})
