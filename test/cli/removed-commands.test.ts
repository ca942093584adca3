import { describe, expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'

describe.each([['explore', 'fuzz']])('the removed command %s', (name, replacement) => {
  it.each([name, `${name} 4.1 --nodes 3 --json`, `--no-color ${name} --help`, `help ${name}`])(
    'names its replacement in one line: %s',
    async (line) => {
      const { code, stdout, stderr } = await runWorkbench(line)
      expect([code, stdout]).toEqual([2, ''])
      expect(stderr.trimEnd().split('\n')).toEqual([expect.stringContaining(`workbench ${replacement}`)])
    },
  )

  it.each([['--help'], ['complete', '--', '']])("isn't offered by %s", async (...args) => {
    const { stdout } = await runWorkbench(args)
    expect(stdout).toContain(replacement)
    expect(stdout).not.toContain(name)
  })
})
