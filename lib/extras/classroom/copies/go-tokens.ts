// The build fingerprints our Go programs on machines that may not have Go, so this can't use Go's own parser.

const comment = /\/\/.*|\/\*[\s\S]*?\*\//
const literal = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`|\.?\d[\w.]*/
const word = /[\p{L}_][\p{L}\p{Nd}_]*/u
const punctuation = /\.\.\.|&&|\|\||<-|\+\+|--|(?:<<|>>|&\^|[-+*/%&|^<>=!:])=?|\S/

const tokenPattern = new RegExp(
  `${comment.source}|(?<literal>${literal.source})|(?<word>${word.source})|(?<punctuation>${punctuation.source})|\n`,
  'gu',
)

const keywords = new Set(
  `break case chan const continue default defer else fallthrough for func go goto if import interface map package range
  return select struct switch type var`.split(/\s+/),
)

/** A formatter may add or remove a separator, and a closing parenthesis or bracket only repeats the opening one. */
const ignored = new Set([',', ';', '\n', ')', ']'])

/** Each function gets its own sequence. As in TypeScript, imports and the declarations of types don't count. */
export function listGoSequences(code: string): string[][] {
  return splitDeclarations(listTokens(code))
    .filter(([keyword = '']) => ['func', 'var', 'const'].includes(keyword))
    .map((tokens) => dropStructFields(tokens).filter((token) => !ignored.has(token)))
}

function listTokens(code: string): string[] {
  return [...code.matchAll(tokenPattern)].flatMap(({ 0: text, groups = {} }) => {
    if (groups.literal) return 'Literal'
    if (groups.word) return keywords.has(text) ? text : 'Identifier'
    return groups.punctuation || text === '\n' ? text : []
  })
}

/** A top-level declaration ends at a line break or a semicolon outside all brackets. */
function splitDeclarations(tokens: string[]): string[][] {
  const declarations: string[][] = [[]]
  let depth = 0
  for (const token of tokens) {
    depth += getDepthChange(token)
    if (depth === 0 && (token === '\n' || token === ';')) declarations.push([])
    else declarations.at(-1)?.push(token)
  }
  return declarations
}

/** A struct type becomes one identifier, so it doesn't matter whether it has a name. */
function dropStructFields(tokens: string[]): string[] {
  const kept: string[] = []
  let depth = 0
  for (const [index, token] of tokens.entries()) {
    if (depth > 0 || tokens[index - 1] === 'struct') depth += getDepthChange(token)
    else kept.push(token === 'struct' ? 'Identifier' : token)
  }
  return kept
}

const getDepthChange = (token: string): number =>
  Number('([{'.includes(token)) - Number(')]}'.includes(token))
