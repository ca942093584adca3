import { execFile } from 'node:child_process'
import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, mkdtempDisposable, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { promisify } from 'node:util'
import type { GoSyntax } from '../program/go-syntax.ts'
import { type GoSettings, go, skipVcs } from './go-command.ts'
import { goParserSource } from './go-parser-source.ts'

export type ParserOptions = { cwd: string; settings: GoSettings; env?: object }

/** Parses with the toolchain's own parser, because no other knows its newest syntax. Rejects if any text is invalid. */
export async function parseGo(texts: string[], options: ParserOptions): Promise<GoSyntax[]> {
  const running = promisify(execFile)(await buildParser(options), { maxBuffer: Infinity, windowsHide: true })
  // The parser's exit code reports any failure.
  running.child.stdin?.on('error', () => {}).end(texts.join('\0'))
  const { stdout } = await running
  return stdout
    .trimEnd()
    .split('\n')
    .map((json) => JSON.parse(json))
}

/** Builds it once for each version of Go. `cwd` selects the program's toolchain. */
async function buildParser({ cwd, settings, env }: ParserOptions): Promise<string> {
  const { GOCACHE, GOVERSION, GOHOSTOS, GOHOSTARCH } = settings
  const version = hash('sha256', GOVERSION + GOHOSTOS + GOHOSTARCH + goParserSource).slice(0, 16)
  const parser = path.join(GOCACHE, 'gossip-workbench', `parser-${version}.exe`)
  if (existsSync(parser)) return parser
  await mkdir(path.dirname(parser), { recursive: true })
  await using scratch = await mkdtempDisposable(`${parser}-`)
  const source = path.join(scratch.path, 'main.go')
  const built = path.join(scratch.path, 'parser.exe')
  await writeFile(source, goParserSource)
  await go(['build', skipVcs, '-o', built, source], cwd, { ...env, GOOS: GOHOSTOS, GOARCH: GOHOSTARCH })
  await rename(built, parser)
  return parser
}
