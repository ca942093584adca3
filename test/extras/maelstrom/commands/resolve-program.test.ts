import { chmodSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { checkProgramFile } from '../../../../lib/course/workspace/program-file.ts'
import {
  resolveExecutable,
  resolveProgram,
} from '../../../../lib/extras/maelstrom/commands/resolve-program.ts'
import { createTempDir } from '../../../cli/workbench.ts'

const goMain = 'package main\nfunc main() {}'
const goMarker = '\0\xff Go buildinf:'
const magicNumbers = { linux: '\x7fELF', darwin: '\xcf\xfa\xed\xfe', win32: 'MZ' }
const nativeMagic = magicNumbers[process.platform as keyof typeof magicNumbers]

const cwd = createTempDir({
  'plain.py': 'pass',
  'env.py': '#!/usr/bin/env python3\n',
  'crlf.py': '#!/usr/bin/env python3\r\n',
  'crlf.sh': '#!/bin/sh\r\n',
  'moved.py': '#!/home/author/bin/python3 -u\n',
  'missing.clj': '#!/usr/bin/env bb\n',
  'deno.ts': '#!/usr/bin/env -S deno run --allow-read="a b"\nDeno.stdin',
  'bun.ts': '#!/usr/bin/env bun\nprocess.stdin',
  'with-env.clj': '#!/usr/bin/env -S A=1 bb\n',
  'node.js': '#!/usr/bin/env node\nprocess.stdin',
  echo: '#!/usr/bin/env python3\n',
  'go/main.go': goMain,
  'module/cmd/echo/main.go': goMain,
  'rust/Cargo.toml': '[package]\nname = "gossip"\n',
  'rust/src/main.rs': '#![allow(unused)]\nfn main() {}',
  'path/.keep': '',
})
const shell = { cwd, env: { HOME: cwd, PATH: join(cwd, 'path') } }

function writeExecutable(name: string, content: string): void {
  writeFileSync(join(cwd, name), content, 'latin1')
  chmodSync(join(cwd, name), 0o755)
}

for (const name of ['python3', 'deno', 'bun', 'echo', 'go'])
  writeExecutable(`path/${name}`, nativeMagic + goMarker)
writeExecutable('compiled', nativeMagic + goMarker)
writeExecutable('rusty', `${nativeMagic}\0`)
writeExecutable('foreign', `${process.platform === 'darwin' ? magicNumbers.linux : magicNumbers.darwin}\0`)

// The stand-in interpreters have no .exe extension.
describe.skipIf(process.platform === 'win32')('resolveProgram', () => {
  it.each([
    ['plain.py', ['python3', 'plain.py'], undefined],
    ['./env.py fast', ['python3', 'env.py', 'fast'], undefined],
    ['crlf.py', ['python3', 'crlf.py'], 'crlf-shebang'],
    ['moved.py', ['python3', '-u', 'moved.py'], undefined],
    ['./deno.ts', ['deno', 'run', '--allow-read=a b', 'deno.ts'], undefined],
    ['./bun.ts', ['bun', 'bun.ts'], undefined],
    ['echo', ['python3', 'echo'], undefined],
    ['go run .', ['go', 'run', '.'], undefined],
    ['~/compiled', ['compiled'], 'go-binary'],
    ['rusty', ['rusty'], undefined],
  ])('runs %s as a process', (line, expected, expectedWarning) => {
    const resolved = resolveProgram(line.split(' '), shell)
    const words = resolved.kind === 'command' ? [resolved.command.program, ...resolved.command.args] : []
    expect(words.map((word) => basename(word))).toEqual(expected)
    expect(resolved.warning).toBe(expectedWarning)
  })

  it.each([
    ['node.js', 'node.js', []],
    ['node node.js', 'node.js', []],
    ['go', 'go/main.go', []],
    ['./go fast', 'go/main.go', ['fast']],
  ])('treats %s as source code', (line, file, args) => {
    expect(resolveProgram(line.split(' '), shell)).toEqual({ kind: 'source', file: join(cwd, file), args })
  })

  it.each([
    ['crlf.sh', 'crlf-script', 'crlf.sh'],
    ['missing.clj', 'no-interpreter', '"bb"'],
    ['with-env.clj', 'no-interpreter', '"bb"'],
    ['module', 'is-a-folder', 'module/cmd/echo/main.go'],
    ['rust', 'is-a-folder', 'rust/target/release/gossip'],
    ['rust/src/main.rs', 'source-file', 'main.rs'],
    ['go', 'source-file', '--file'],
    ['foreign', 'foreign-binary', 'foreign'],
    ['~/go/bin/echo', 'no-file', 'go install'],
    ['rust/../path/.keep', 'not-executable', 'chmod +x'],
    ['python3 plain.py', 'no-program', 'drop the quotes'],
    ['python3 ./plain.py', 'no-file', 'drop the quotes'],
  ])('rejects %s as an executable, with %s', (name, code, detail) => {
    expect(() => resolveExecutable([name], shell)).toThrow(
      expect.objectContaining({ code, message: expect.stringContaining(detail) }),
    )
  })
})

describe('checkProgramFile', () => {
  it.each(Object.entries(magicNumbers))('recognizes a Go binary for %s', (platform, magic) => {
    writeExecutable(platform, magic + goMarker)
    expect(() => checkProgramFile(join(cwd, platform))).toThrow(
      expect.objectContaining({ code: 'go-binary' }),
    )
  })
})
