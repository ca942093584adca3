import { parseSource, type Syntax } from '../program/parse-source.ts'
import { applyEdits, listChildren, listNodes, tryParsing } from '../program/syntax-tree.ts'

/**
 * Inserts a tag before each syntax node, and keeps the lines. Whitespace or a semicolon can change what code means, as in
 * `if (a); b`, and the tags still show that once formatting is stripped. Returns '' if the file doesn't parse.
 */
export function tagSyntax(text: string): string {
  const file = tryParsing(() => parseSource(text, { errorRecovery: true, attachComment: false }))
  if (file === undefined) return ''
  const nodes = listNodes(file.program).flatMap((parent) =>
    listChildren(parent).filter((node) => needsTag(node, parent)),
  )
  return applyEdits(
    text,
    nodes.map((node) => ({ start: node.start, text: formatTag(node) })),
  )
}

/** An identifier is its own tag, and a spare semicolon in a block means nothing. */
function needsTag({ type }: Syntax, parent: Syntax): boolean {
  return type === 'EmptyStatement' ? !Array.isArray(parent.body) : type !== 'Identifier'
}

/** A literal's value is encoded, so that its spaces and quotes aren't taken for formatting. */
function formatTag({ type, value }: Syntax): string {
  const isLiteral = ['StringLiteral', 'NumericLiteral', 'TemplateElement'].includes(type)
  return `<${type}${isLiteral ? Buffer.from(JSON.stringify(value)).toString('hex') : ''}>`
}
