import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks } from '../../lib/course/track/load.ts'
import { readStub } from '../../lib/course/track/stubs.ts'
import { readTaskHints } from '../../lib/course/track/task-text.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { createTempDir, track } from '../cli/workbench.ts'
import { readGoModule } from '../support/go-module.ts'
import { pasteGo } from '../support/paste-go.ts'

describe.skipIf(!(await hasGoToolchain()))('the Go code in hints', () => {
  it.each(allTasks(track))(
    'is formatted, and compiles in the stub of $number, each hint after the earlier ones',
    (task) => {
      const hints = readTaskHints(task, 'go')
        .map(({ text }) => [...text.matchAll(/^```go\n(.*?)^```/gms)].map(([, code = '']) => code))
        .filter((listings) => listings.length > 0)
      expect(hints.length).toBeGreaterThan(0)
      const programs = hints.map((_, index) => [
        `go-tasks/hint${index + 1}/main.go`,
        pasteGo(readStub(task, 'go'), hints.slice(0, index + 1).flat()),
      ])
      const cwd = join(createTempDir({ ...readGoModule(), ...Object.fromEntries(programs) }), 'go-tasks')
      expect(spawnSync('go', ['vet', './...'], { cwd, encoding: 'utf8' })).toMatchObject({
        status: 0,
        stderr: '',
      })
      for (const input of hints.flat())
        expect(spawnSync('gofmt', { input, encoding: 'utf8' }).stdout).toBe(input)
    },
  )
})
