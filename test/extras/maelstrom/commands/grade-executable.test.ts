import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir, startWorkbench, waitForExit } from '../../../cli/workbench.ts'
import { isWindows } from '../../../support/platform.ts'

/** Creates a folder with a shell-script node that replies only to `init` and spawns a long-lived child. */
function createShellNode(): string {
  const folder = createTempDir()
  writeFileSync(
    join(folder, 'node.sh'),
    `#!/bin/sh
sleep 1000 &
while read -r line; do
  id=$(echo "$line" | sed 's/.*"node_id":"\\([^"]*\\)".*/\\1/')
  number=$(echo "$line" | sed 's/.*"msg_id":\\([0-9]*\\).*/\\1/')
  case $line in *'"init"'*)
    echo "{\\"src\\":\\"$id\\",\\"dest\\":\\"c0\\",\\"body\\":{\\"type\\":\\"init_ok\\",\\"in_reply_to\\":$number}}" ;;
  esac
done
`,
    { mode: 0o755 },
  )
  return folder
}

function listProcesses(folder: string): string[] {
  const output = execFileSync('ps', ['-eo', 'args='], { encoding: 'utf8' })
  return output.split('\n').filter((line) => line.includes(folder))
}

describe.skipIf(isWindows).concurrent('grade --bin', () => {
  it.each([
    ['SIGINT', 130],
    ['SIGKILL', null],
  ] as const)('leaves no processes behind after %s', async (signal, code) => {
    const folder = createShellNode()
    const child = startWorkbench(['grade', '1.1', '--bin', join(folder, 'node.sh')])
    const exited = waitForExit(child)
    await vi.waitFor(() => expect(listProcesses(folder).length).toBeGreaterThan(3), { timeout: 60_000 })
    child.kill(signal)
    const { stdout, code: exitCode } = await exited
    expect(exitCode).toBe(code)
    expect(/Interrupted after 0 of \d+ runs\. No verdict yet/.test(stdout)).toBe(signal === 'SIGINT')
    await vi.waitFor(() => expect(listProcesses(folder)).toEqual([]), { timeout: 60_000 })
  })

  it("reports a real-time run with the program's exit code and stderr", async () => {
    const program = ['--bin', 'sh', '--', '-c', 'echo boom >&2; exit 3']
    const { stdout, code } = await runWorkbench(['grade', '1.1', '--json', ...program])
    expect(JSON.parse(stdout).reports[0]).toMatchObject({
      realTime: { scenarios: expect.any(Number) },
      fatalError: expect.stringMatching(/n1.* 3\b.*boom/s),
    })
    expect(code).toBe(1)
  })

  it.each([
    ['--bin ./node.sh', 'no-task', 'such as 1.1'],
    ['1.1 --bin ./none', 'no-file', '/none'],
    ['1.1 --bin no-such-program', 'no-program', 'no-such-program'],
  ])('rejects %s with %s', async (args, errorCode, detail) => {
    expect(await expectUsageError(`grade ${args}`, errorCode, createShellNode())).toContain(detail)
  })
})
