import { globSync } from 'node:fs'
import { expect, it } from 'vitest'
import { assertGoVersion } from '../../lib/common/go-version.ts'
import { readCodeBlocks, readDoc } from './docs.ts'
import { repository } from './npm.ts'

const minNode = Number(/\d+/.exec(JSON.parse(readDoc('package.json')).engines.node))
const patterns = [
  '{README,CONTRIBUTING}.md',
  'docs/*.md',
  'docs/pipelines/*',
  '.github/workflows/*',
  '.ci/run',
]
const files = globSync(patterns, { cwd: repository })

/** Such as "Node.js 26", `"node": "26"`, `node-version: 26`, `node:26-slim` and `setup_26.x`. */
const nodeVersion = /(?:\bNode(?:\.js)? v?|\bnode(?:-version)?"?: *"?|\bsetup_)(\d\d)\b/g
/** Such as "Go 1.27", `"go": "1.27"`, `go-version: "1.27"`, `golang:1.27` and `go1.27.5`. */
const goVersion = /\b[Gg]o(?:lang|-version)?"?:? *"?(1\.\d\d)\b/g

const listVersions = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, version]) => version)

it.for(files)('%s names no Node.js or Go that the workbench refuses', (file) => {
  const text = readDoc(file)
  expect(listVersions(text, nodeVersion).filter((version) => Number(version) < minNode)).toEqual([])
  for (const version of listVersions(text, goVersion))
    expect(() => assertGoVersion(`go${version}`)).not.toThrow()
})

const findJob = (file: string, name: string) =>
  new RegExp(`^  ${name}:\\n(?:    .*\\n)+`, 'm').exec(readDoc(file))?.[0]

/** The part of each recipe that sets up a machine that grades. */
const setups: Record<string, string | undefined> = {
  Gradescope: readCodeBlocks('docs/teaching.md', 'sh').find((code) => code.includes('/autograder/source')),
  'Classroom 50': /runtime to `(.*?)`/.exec(readDoc('docs/teaching.md'))?.[1],
  'github-actions.yml': findJob('docs/pipelines/github-actions.yml', 'grade'),
  Dockerfile: readDoc('docs/pipelines/Dockerfile').replace(/^#.*/gm, ''),
  'slurm.sh': readDoc('docs/pipelines/slurm.sh'),
  'our check of a pull request': findJob('.github/workflows/ci.yml', 'check'),
  'our check of main': findJob('.github/workflows/ci.yml', 'check-all'),
}

it.for(Object.entries(setups))('%s sets up both Node.js and Go', ([, setup = '']) => {
  expect(listVersions(setup, nodeVersion)).not.toEqual([])
  expect(listVersions(setup, goVersion)).not.toEqual([])
})

it('every other recipe uses the image of the Dockerfile', () => {
  const others = globSync('*', { cwd: `${repository}/docs/pipelines` }).filter((name) => !(name in setups))
  for (const name of others) expect(readDoc(`docs/pipelines/${name}`)).toMatch(/^ +image: workbench$/m)
})
