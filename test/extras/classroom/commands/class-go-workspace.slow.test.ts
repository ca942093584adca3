import { readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { languages } from '../../../../lib/common/language.ts'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { readStub } from '../../../../lib/course/track/stubs.ts'
import { workspaceFiles } from '../../../../lib/course/workspace/templates.ts'
import { taskFilePath } from '../../../../lib/course/workspace/workspace.ts'
import { hasGoToolchain } from '../../../../lib/runtime/build/go-command.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { readGoModule } from '../../../support/go-module.ts'
import { isWindows } from '../../../support/platform.ts'
import { failing, gradeClass, gradeEcho, passing, readCsv } from './class-fixtures.ts'

const stubs = allTasks(loadTrack()).flatMap((task) =>
  languages.map((language) => [
    relative('/', taskFilePath({ folder: '/' }, task, language)),
    readStub(task, language),
  ]),
)
const workspace = { ...workspaceFiles, ...readGoModule(), ...Object.fromEntries(stubs) }
const moduleName = /^module (\S+)/m.exec(workspace['go-tasks/go.mod'])?.[1]

const tsFile = '0-warm-up/1-echo.ts'
const goFile = 'go-tasks/0.1-echo/main.go'

/** Both are named after the task, like a program. */
const goHelpers = {
  'go-tasks/internal/echo/echo.go': 'package echo\n\nconst ReplyType = "echo_ok"\n',
  'go-tasks/0.1-echo/echo.go': `package main\n\nimport "${moduleName}/internal/echo"\n\nconst replyType = echo.ReplyType\n`,
}
const passingGo = `package main

import (
	"encoding/json"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	n := maelstrom.NewNode()
	n.Handle("echo", func(msg maelstrom.Message) error {
		var body map[string]any
		json.Unmarshal(msg.Body, &body)
		body["type"] = replyType
		return n.Reply(msg, body)
	})
	n.Run()
}
`
const goPass = { ...goHelpers, [goFile]: passingGo }
const goFail = { [goFile]: 'package main\n\nfunc main() { undefinedName() }\n' }

function submit(edits: Record<string, Record<string, string>>): string {
  const files = Object.entries(edits).flatMap(([learner, edited]) =>
    Object.entries({ ...workspace, ...edited }).map(([path, text]) => [`in/${learner}/${path}`, text]),
  )
  return createTempDir(Object.fromEntries(files))
}

describe.skipIf(isWindows)('a workspace with Go stubs', { timeout: 600_000 }, () => {
  it('counts no stub as a submission, even beside a helper', async () => {
    const cwd = submit({
      untouched: {},
      helpers: goHelpers,
      pass: { [tsFile]: passing },
      fail: { ...goHelpers, [tsFile]: failing },
    })
    expect((await gradeEcho(cwd)).verdicts).toEqual({
      untouched: 'missing',
      helpers: 'missing',
      pass: 'passed',
      fail: 'violated',
    })
  })

  it('gives no zero while a Go program is ungraded, on any run', async () => {
    const unavailable = {
      [goFile]: 'package main\n\nimport _ "x.test/lib"\n\nfunc main() {}\n',
    }
    const cwd = submit({ ada: { ...unavailable, [tsFile]: failing } })
    for (const source of [failing, `${failing} // edited`]) {
      writeFileSync(join(cwd, 'in/ada', tsFile), source)
      expect((await gradeEcho(cwd)).verdicts.ada).toMatch(/^(refused|needs-go)$/)
    }
  })
})

describe.skipIf(isWindows || !(await hasGoToolchain()))('a Go workspace', { timeout: 600_000 }, () => {
  it("grades each task's real programs, and counts the better one", async () => {
    const cwd = submit({
      switched: { ...goPass, [tsFile]: failing },
      returned: { ...goFail, [tsFile]: passing },
      failed: goFail,
    })
    const zipped = Object.entries({ ...workspace, ...goPass }).map(([path, text]) => [
      `gossip-workspace/${path}`,
      strToU8(String(text)),
    ])
    writeFileSync(join(cwd, 'in/zipped.zip'), zipSync(Object.fromEntries(zipped)))
    const { rows } = await gradeClass(cwd, ['--task', '0.1', '1.1'])
    const listVerdicts = (number: string) =>
      Object.fromEntries(rows.filter(({ task }) => task === number).map((row) => [row.learner, row.verdict]))
    expect(listVerdicts('0.1')).toEqual({
      switched: 'passed',
      returned: 'passed',
      failed: 'build-error',
      zipped: 'passed',
    })
    expect(Object.values(listVerdicts('1.1'))).toEqual(Array(4).fill('missing'))
    expect(readCsv(cwd, 'out/skipped.csv').filter(({ reason }) => reason === 'unplaced')).toEqual([])
  })

  it('gets its points from autograde', async () => {
    const cwd = submit({ ada: { ...goPass, [tsFile]: failing } })
    await runWorkbench('autograde in/ada --for gradescope --task 0.1 1.1', { cwd })
    expect(JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8')).tests).toMatchObject([
      { number: '0.1', score: 1 },
      { number: '1.1', score: 0 },
    ])
  })
})
