import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { createTempDir, startWorkbench, waitForExit } from './workbench.ts'

/** A program that the system runs by itself; it answers nothing but `init`, and has a child that would outlive it. */
function written(mode = 0o755): string {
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
    { mode },
  )
  return folder
}

function leftIn(folder: string): string[] {
  const all = execFileSync('ps', ['-eo', 'args='], { encoding: 'utf8' })
  return all.split('\n').filter((line) => line.includes(folder))
}

describe.concurrent('grade --bin', () => {
  it.each([
    ['SIGINT', 130],
    ['SIGKILL', null],
  ] as const)('leaves no process when %s ends it', async (signal, code) => {
    const folder = written()
    const child = startWorkbench(['grade', '1.1', '--bin', join(folder, 'node.sh')])
    const ended = waitForExit(child)
    await vi.waitFor(() => expect(leftIn(folder).length).toBeGreaterThan(3), { timeout: 30_000 })
    child.kill(signal)
    expect((await ended).code).toBe(code)
    await vi.waitFor(() => expect(leftIn(folder)).toEqual([]), { timeout: 10_000 })
  })

  it('says that the clock is real, and what ended the program', async () => {
    const { stdout, code } = await runWorkbench([
      'grade',
      '1.1',
      '--bin',
      'sh',
      '--',
      '-c',
      'echo no >&2; exit 3',
    ])
    expect(stdout).toMatch(/Ran \d of \d+ scenarios? in real time/)
    expect(stdout.replaceAll('\n', ' ')).toMatch(
      /n1 ended with exit code 3\. The last it said on standard error: no/,
    )
    expect(code).toBe(1)
  })

  it.each([
    [['--bin', './node.sh'], 'npx workbench grade 1.1 --bin ./node'],
    [['1.1', '--bin', 'node.sh'], 'To name a file in this folder, write ./node.sh.'],
    [['1.1', '--bin', './none'], 'There is no file '],
    [['1.1', '--bin', './node.sh'], 'Make it one with `chmod +x ./node.sh`'],
    [['1.1', '--bin', 'no-such-program'], 'There is no program "no-such-program"'],
  ])('says what to do about %j', async (args, sentence) => {
    const { stderr, code } = await runWorkbench(['grade', ...args], { cwd: written(0o644) })
    expect(stderr).toContain(sentence)
    expect(code).toBe(2)
  })
})
