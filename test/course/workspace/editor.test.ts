import { chmodSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { buildEditorArgs, findEditor, openInEditor } from '../../../lib/course/workspace/editor.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'

describe('findEditor', () => {
  it('prefers VISUAL over EDITOR', () => {
    expect(findEditor({ VISUAL: 'code --wait', EDITOR: 'vi' }, 'linux')).toBe('code --wait')
    expect(findEditor({ VISUAL: '', EDITOR: 'vi' }, 'linux')).toBe('vi')
  })

  it.skipIf(isWindows)('falls back to an editor on the PATH', () => {
    const folder = createTempDir({ nano: 'not executable', vim: '', vi: '' })
    for (const name of ['vim', 'vi']) chmodSync(join(folder, name), 0o755)
    expect(findEditor({ PATH: `/nowhere${delimiter}${folder}` }, 'linux')).toBe('vim')
  })

  it('defaults to Notepad on Windows only', () => {
    expect(findEditor({}, 'win32')).toBe('notepad')
    expect(findEditor({ PATH: '/nowhere' }, 'darwin')).toBeUndefined()
  })
})

describe('buildEditorArgs', () => {
  it.each([
    ['vi', ['+7', 'a.ts']],
    ['/usr/bin/nvim -p', ['+7', 'a.ts']],
    ['nano', ['+7', 'a.ts']],
    ['emacs -nw', ['+7', 'a.ts']],
    ['code --wait', ['--goto', 'a.ts:7']],
    ['"/Program Files/code.cmd" --wait', ['--goto', 'a.ts:7']],
    ['"C:\\Program Files\\Vim\\gvim.EXE" -f', ['+7', 'a.ts']],
    ['subl -w', ['a.ts:7']],
    ['ed', ['a.ts']],
  ])('passes the line number in the syntax of %s', (command, expected) => {
    expect(buildEditorArgs(command, { file: 'a.ts', line: 7 })).toEqual(expected)
    expect(buildEditorArgs(command, { file: 'a.ts' })).toEqual(['a.ts'])
  })
})

describe('openInEditor on Windows', () => {
  it('passes the path as one argument, without shell expansion', async () => {
    const script = "require('fs').writeFileSync(__dirname + '/seen', JSON.stringify(process.argv.slice(2)))"
    const folder = createTempDir({ 'my editor.cjs': script })
    const file = join(folder, 'a & %PATH%.ts')
    await openInEditor(`"${process.execPath}" "${join(folder, 'my editor.cjs')}" --wait`, { file }, 'win32')
    expect(JSON.parse(readFileSync(join(folder, 'seen'), 'utf8'))).toEqual(['--wait', file])
  })

  it('rejects if the editor is missing', async () => {
    const opened = openInEditor('no-such-editor', { file: 'x.ts' }, 'win32')
    await expect(opened).rejects.toMatchObject({ code: 'editor-failed' })
  })
})

describe.skipIf(isWindows)('openInEditor', () => {
  it('passes the path as one argument, without shell expansion', async () => {
    const folder = createTempDir({ 'my editor': '#!/bin/sh\nprintf "%s|" "$@" > "$(dirname "$0")/seen"\n' })
    chmodSync(join(folder, 'my editor'), 0o755)
    await openInEditor(
      `"${join(folder, 'my editor')}" --wait`,
      { file: join(folder, "it's a $file.ts") },
      'linux',
    )
    expect(readFileSync(join(folder, 'seen'), 'utf8')).toBe(`--wait|${join(folder, "it's a $file.ts")}|`)
  })

  it('rejects if the editor fails', async () => {
    await expect(openInEditor('exit 3;', { file: 'x.ts' }, 'linux')).rejects.toMatchObject({
      code: 'editor-failed',
      message: expect.stringContaining('exit 3;'),
    })
  })
})
