import { type ParserOptions, parse } from '@babel/parser'
import type { SourcePosition } from './code-recording.ts'

type ExpressionField = 'expression' | 'callee' | 'object' | 'property' | 'key' | 'left' | 'right'
type StatementField = 'id' | 'init' | 'declaration' | 'param' | 'block'
type ListField = 'params' | 'arguments' | 'declarations' | 'properties' | 'leadingComments'

/** The fields of Babel's syntax nodes that we read. */
export type Syntax = {
  type: string
  start: number
  end: number
  loc: { start: SourcePosition; end: SourcePosition }
  name?: string
  value?: unknown
  operator?: string
  computed?: boolean
  await?: boolean
  body?: Syntax | Syntax[]
} & { [Field in ExpressionField | StatementField]?: Syntax } & { [Field in ListField]?: Syntax[] }

/** Parses a file as the learner wrote it. Unlike acorn, Babel reads TypeScript and can recover from errors. */
export function parseSource(text: string, options: ParserOptions) {
  const file = parse(text, {
    sourceType: 'module',
    plugins: ['typescript', 'decorators', 'decoratorAutoAccessors'],
    ...options,
  })
  return { program: file.program as Syntax, tokens: file.tokens ?? [] }
}
