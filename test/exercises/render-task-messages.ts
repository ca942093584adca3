import type { Grader } from '../../lib/rules/grader/grader.ts'
import type { FieldKind, FieldKinds } from '../../lib/simulator/protocol/contract.ts'

const requestTypes: Record<FieldKind, string> = {
  any: 'any',
  boolean: 'boolean',
  integer: 'number',
  number: 'number',
  'number|null': 'number | null',
  string: 'string',
  strings: 'string[]',
  value: 'number | string',
  values: '(number | string)[]',
  'values|null': '(number | string)[] | null',
  object: '{ [key: string]: any }',
  objects: 'any[]',
  topology: '{ [node: string]: string[] }',
}

/** With `unknown` values, an object type rejects a Map, which isn't JSON. */
const replyTypes = { ...requestTypes, object: '{ [key: string]: unknown }' }

/** Returns the source of exercises/task-messages.ts. */
export function renderTaskMessages(tasks: { number: string; title: string; grader: Grader }[]): string {
  return [
    "// Generated from each grader's `contract` and `replySchemas`. Don't edit it; run `npm run update`.",
    '// biome-ignore-all format: generated',
    '// biome-ignore-all lint/suspicious/noExplicitAny: the learner chooses how to type arbitrary JSON',
    '',
    "import 'gossip-workbench'",
    '',
    "declare module 'gossip-workbench' {",
    '  interface TaskMessages {',
    ...tasks.flatMap(({ number, title, grader }) => [
      `    /** ${title} */`,
      `    '${number}': {`,
      ...renderMessages(grader),
      '    }',
    ]),
    '  }',
    '}',
    '',
  ].join('\n')
}

function renderMessages({ contract, replySchemas }: Grader): string[] {
  return Object.entries(replySchemas).map(([request, { type, fields, items = {} }]) => {
    const replyFields = Object.entries(fields).map(([name, kind]) => {
      const itemFields = items[name]?.map((field) => `${field}: any`)
      return `${name}: ${itemFields ? `${renderObject(itemFields)}[]` : replyTypes[kind]}`
    })
    const reply = renderObject([`type: '${type}'`, ...replyFields])
    return `      ${request}: { request: ${renderRequest(contract[request] ?? {})}; reply: ${reply} }`
  })
}

function renderRequest(fields: FieldKinds): string {
  return renderObject(Object.entries(fields).map(([name, kind]) => `${name}: ${requestTypes[kind]}`))
}

function renderObject(fields: string[]): string {
  return fields.length === 0 ? 'object' : `{ ${fields.join('; ')} }`
}
