import { spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, readdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commands } from '../../lib/cli/commands.ts'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { createTempDir, executable, learnerProgramPath } from '../cli/workbench.ts'
import { readCodeBlock, readCodeBlocks, readDoc, readLinks } from './docs.ts'
import { repository } from './npm.ts'

const tutorial = 'docs/learning.md'
const folder = createTempDir({ 'tour.ts': readCodeBlock(tutorial, 'ts') })

function runCommand(command: string) {
  const args = [executable, ...command.trim().split(' ')]
  return spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
}

describe('the README', () => {
  it('has commands that run and print the output shown', () => {
    const script = readCodeBlocks('README.md', 'sh').join('')
    const outputs = new Map<string, string>()
    for (const [command] of script.matchAll(/(?<=npx workbench )[^#\n]+/g)) {
      // The README grades the tutorial's buggy program on 1.1.
      const isBuggy = command === 'grade 1.1'
      if (isBuggy) copyFileSync(join(folder, 'tour.ts'), join(folder, learnerProgramPath))
      const { status, stdout, stderr } = runCommand(command)
      expect(status, `${command}: ${stderr}`).toBe(isBuggy ? 1 : 0)
      outputs.set(command, stdout)
    }
    expect(['table 4.2', 'grade 1.1'].map((command) => outputs.get(command))).toEqual(
      readCodeBlocks('README.md', 'text').map((transcript) => expect.stringContaining(transcript)),
    )
  })
})

describe("the learner's guide", () => {
  function gradeExample(index: number) {
    const file = '1-basic-broadcast.ts'
    writeFileSync(join(folder, file), readCodeBlock(tutorial, 'ts', index))
    return runCommand(`grade 1.1 --file ${file}`)
  }

  it('shows the failure of its first program', () => {
    expect(gradeExample(0).stdout).toContain(readCodeBlock(tutorial, 'text'))
  })

  it('passes 1.1 with its second program', () => {
    expect(gradeExample(1).status).toBe(0)
  })
})

it('the command reference lists every command', () => {
  const documented = readDoc('docs/commands.md').match(/(?<=^\| `)[\w-]+/gm)
  expect(new Set(documented)).toEqual(new Set(commands.map(({ name }) => name)))
})

const documents = ['docs', 'exercises', 'lib', 'solutions', 'test'].flatMap((top) =>
  readdirSync(join(repository, top), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(top, name)),
)

it('the table of contents links to every part and task, in order, by its title', () => {
  const track = loadTrack()
  const expected = track.subtracks.flatMap((part) => {
    const partFolder = `${part.number}-${part.slug}`
    const tasks = allTasks(track).filter(({ subtrack }) => subtrack === part)
    return [
      { text: `${part.number}. ${part.title}`, href: `${partFolder}/README.md` },
      ...tasks.map((task) => ({
        text: `${task.number} ${task.title}`,
        href: `${partFolder}/${basename(task.folder)}/README.md`,
      })),
    ]
  })
  expect(readLinks('exercises/README.md').filter(({ href }) => /^\d/.test(href))).toEqual(expected)
})

it.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...documents])(
  '%s has no broken relative links',
  (file) => {
    const links = readLinks(file)
      .map(({ href }) => href)
      .filter((href) => !URL.canParse(href))
    const broken = links.filter((link) => {
      const [path, anchor] = link.split('#')
      const target = path ? join(dirname(file), path) : file
      return !existsSync(join(repository, target)) || (anchor && !listAnchors(target).includes(anchor))
    })
    expect(broken).toEqual([])
  },
)

it.each(['CONTRIBUTING.md', 'docs/architecture.md', 'docs/writing-tasks.md'])(
  'the source paths in %s exist',
  (file) => {
    const paths = readDoc(file).match(/(?<=`)(lib|test|exercises)\/[\w./-]+(?=`)/g)
    expect(paths?.filter((path) => !existsSync(join(repository, path)))).toEqual([])
  },
)

it.each(readdirSync(join(repository, 'lib')).filter((name) => !name.startsWith('.')))(
  'lib/%s has an introduction whose paths exist',
  (name) => {
    const paths = readDoc(`lib/${name}/README.md`).match(/(?<=`)[\w./-]+(\/|\.tsx?)(?=`)/g)
    expect(paths?.filter((path) => !existsSync(join(repository, 'lib', name, path)))).toEqual([])
  },
)

/** The anchors that GitHub generates for a file's headings. */
function listAnchors(file: string): string[] {
  const headings = readDoc(file).match(/(?<=^#+ ).+/gm) ?? []
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )
}
