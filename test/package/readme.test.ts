import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'

const folder = mkdtempSync(join(tmpdir(), 'gossip-workbench-readme-'))
afterAll(() => rmSync(folder, { recursive: true }))

function readCodeBlock(language: string): string {
  const readme = readFileSync(join(findPackageRoot(), 'README.md'), 'utf8')
  const [, text] = new RegExp(`\n\`\`\`${language}\\n(.*?)\n\`\`\``, 's').exec(readme) ?? []
  if (text === undefined) throw new Error(`README.md has no ${language} code block`)
  return text
}

const stripDuration = (text: string) => text.replace(/failed\. \(.*?\)/, 'failed.')

it("the README's example program produces the report shown there", () => {
  writeFileSync(join(folder, 'tour.ts'), `${readCodeBlock('ts')}\n`)
  const workbench = join(findPackageRoot(), 'dist', 'workbench.js')
  const args = [workbench, 'grade', '1.1', '--file', 'tour.ts']
  let output = ''
  try {
    execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' })
  } catch (error) {
    output = (error as { stdout: string }).stdout
  }
  expect(stripDuration(output.trimEnd())).toBe(stripDuration(readCodeBlock('text')))
})
