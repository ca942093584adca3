import { spawnSync } from 'node:child_process'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'

const files = {
  'tsconfig.json': '{}',
  'fault.ts': "export type Fault = { [Kind in 'crash' | 'pause']: { kind: Kind } }['crash' | 'pause']",
  'use.ts': `import type { Fault } from './fault'
    function complete({ kind }: Fault) { switch (kind) { case 'crash': case 'pause': } }
    function partial({ kind }: Fault) { switch (kind) { case 'crash': } }
    function generic<F extends Fault>(kind: F['kind']) { switch (kind) { case 'crash': } }
    function narrowed({ kind }: Fault) { if (kind !== 'pause') switch (kind) { case 'crash': } }
    function withDefault({ kind }: Fault) { switch (kind) { case 'crash': default: } }`,
}

it('lint rejects exactly the switches that omit a member of an imported union', () => {
  using temp = mkdtempDisposableSync(path.join(tmpdir(), 'switches-'))
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(temp.path, name), text)
  const script = path.join(findPackageRoot(), 'bin/lint-switches.mjs')
  const { status, stderr } = spawnSync(process.execPath, [script], { cwd: temp.path, encoding: 'utf8' })
  expect(stderr.match(/use\.ts:\d+/g)).toEqual(['use.ts:3', 'use.ts:4'])
  expect(status).toBe(1)
})
