import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { marked } from 'marked'
import { repository } from './npm.ts'

export function readDoc(file: string): string {
  return readFileSync(join(repository, file), 'utf8')
}

export function readCodeBlocks(file: string, language: string): string[] {
  return marked
    .lexer(readDoc(file))
    .flatMap((token) => (token.type === 'code' && token.lang === language ? `${token.text}\n` : []))
}

export function readCodeBlock(file: string, language: string, index = 0): string {
  const code = readCodeBlocks(file, language)[index]
  if (code === undefined) throw new Error(`${file} has no ${language} code block at index ${index}`)
  return code
}

/** A document's links and images, in order. */
export function readLinks(file: string): { text: string; href: string }[] {
  const links: { text: string; href: string }[] = []
  marked.walkTokens(marked.lexer(readDoc(file)), (token) => {
    if (token.type === 'link' || token.type === 'image') links.push({ text: token.text, href: token.href })
  })
  return links
}
