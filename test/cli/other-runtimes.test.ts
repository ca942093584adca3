import { expect, it } from 'vitest'
import { spawnWorkbench } from './workbench.ts'

it.each(['Bun', 'Deno'])('exits with an error in %s', async (name) => {
  const env = { NODE_OPTIONS: `--import=data:text/javascript,process.versions.${name.toLowerCase()}=1` }
  expect(await spawnWorkbench(['--version'], { env })).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(new RegExp(`needs Node.*${name}`)),
  })
})
