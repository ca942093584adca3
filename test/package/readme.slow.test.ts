import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { commands } from '../../lib/cli/commands.ts'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { createTempDir, executable } from '../cli/workbench.ts'
import { readCodeBlock, readCodeBlocks, readDoc, readLinks } from './docs.ts'
import { repository } from './npm.ts'

const folder = createTempDir({ 'tour.ts': readCodeBlock('docs/learning.md', 'ts', 1) })

function runCommand(command: string) {
  const args = [executable, ...command.trim().split(' ')]
  return spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
}

it("the README's commands run", () => {
  const script = readCodeBlocks('README.md', 'sh').join('')
  for (const [command] of script.matchAll(/(?<=npx workbench )[^#\n]+/g)) {
    // test/cli/stored-transcripts.test.ts runs these.
    if (['table 4.2', 'grade 1.1'].includes(command)) continue
    const { status, stderr } = runCommand(command)
    expect(status, `${command}: ${stderr}`).toBe(0)
  }
})

it("the second program in the learner's guide passes 1.1", () => {
  expect(runCommand('grade 1.1 --file tour.ts').status).toBe(0)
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
