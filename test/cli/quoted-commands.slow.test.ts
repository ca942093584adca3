import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { runWorkbench } from './in-process.ts'

describe.concurrent('commands quoted in the course material', () => {
  const exercises = join(findPackageRoot(), 'exercises')
  const markdownFiles = readdirSync(exercises, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.md'),
  )
  const quotedCommands = markdownFiles.flatMap((name) => {
    const text = readFileSync(join(exercises, name), 'utf8').replace(/\s+/g, ' ')
    return [...text.matchAll(/`npx workbench ((?:fanout|concepts) [^`]+)`/g)].map(([, line]) => line)
  })

  it.each([...new Set(quotedCommands)])('%s succeeds', async (line = '') => {
    const { code, stderr } = await runWorkbench(line.split(' '))
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  })
})
