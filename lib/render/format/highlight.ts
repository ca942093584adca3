import { refractor } from 'refractor/core'
import go from 'refractor/go'
import jsExtras from 'refractor/js-extras'
import typescript from 'refractor/typescript'
import type { Language } from '../../common/language.ts'
import type { SyntaxToken } from '../../runtime/program/code-recording.ts'
import type { Paint, Tone } from './paint.ts'

// The extras recognize built-ins such as Math. They go first, because TypeScript copies JavaScript's grammar.
refractor.register(jsExtras)
refractor.register(typescript)
refractor.register(go)

const grammars: Record<Language, string> = { ts: 'typescript', go: 'go' }

type HighlightedNode = ReturnType<typeof refractor.highlight>['children'][number]

/** Keyed by Prism's token type. */
const tones: Record<string, Tone> = {
  keyword: 'accent',
  boolean: 'accent',
  builtin: 'accent',
  'known-class-name': 'accent',
  string: 'good',
  'template-string': 'good',
  regex: 'good',
  number: 'star',
  comment: 'quiet',
}

export function highlightCode(code: string, language: Language, paint: Paint): string {
  let offset = 0
  const paintNode = (node: HighlightedNode): string => {
    if (node.type === 'text') {
      offset += node.value.length
      return node.value
    }
    if (node.type !== 'element') return ''
    const [, type = ''] = node.properties.className as string[]
    // A declared name has the same type as a call, which stays plain.
    const tone =
      type === 'function' && code.endsWith(language === 'go' ? 'func ' : 'function ', offset)
        ? 'strong'
        : tones[type]
    const text = node.children.map(paintNode).join('')
    return tone ? paint(tone, text) : text
  }
  return refractor.highlight(code, grammars[language]).children.map(paintNode).join('')
}

/** Keyed by Prism's token type. */
const syntaxKinds: Record<string, SyntaxToken['kind']> = {
  keyword: 'keyword',
  boolean: 'keyword',
  string: 'literal',
  char: 'literal',
  regex: 'literal',
  number: 'literal',
  comment: 'comment',
}

/** The tokens of each line, for a view that wraps or marks lines itself. The code needn't parse on its own. */
export function listSyntaxTokens(lines: string[], language: Language): SyntaxToken[][] {
  const tokens: SyntaxToken[][] = [[]]
  let column = 0
  function visit(node: HighlightedNode, kind?: SyntaxToken['kind']): void {
    if (node.type === 'element') {
      const [, type = ''] = node.properties.className as string[]
      for (const child of node.children) visit(child, kind ?? syntaxKinds[type])
    }
    if (node.type !== 'text') return
    for (const [index, part] of node.value.split('\n').entries()) {
      if (index > 0) {
        tokens.push([])
        column = 0
      }
      if (kind) tokens.at(-1)?.push({ kind, from: column, to: column + part.length })
      column += part.length
    }
  }
  for (const node of refractor.highlight(lines.join('\n'), grammars[language]).children) visit(node)
  return tokens
}
