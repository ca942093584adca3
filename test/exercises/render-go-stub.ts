import type { Task } from '../../lib/course/track/task.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { buildSeededPlan } from '../../lib/rules/grader/planned-runs.ts'
import type { FieldKind, FieldKinds } from '../../lib/simulator/protocol/contract.ts'

type ReplySchema = Grader['replySchemas'][string]

/** A Go node receives only integers as values, as it does in Maelstrom. */
const goTypes: Record<FieldKind, string> = {
  any: 'any',
  boolean: 'bool',
  integer: 'int',
  number: 'float64',
  'number|null': '*float64',
  string: 'string',
  strings: '[]string',
  value: 'int',
  values: '[]int',
  'values|null': '[]int',
  object: 'map[string]any',
  objects: '[]map[string]any',
  topology: 'map[string][]string',
}

/** The kind `object` doesn't say what a map holds, and in Go, `any` would cost a type assertion at each use. */
const mapTypes: Record<string, string> = {
  context: 'map[string]int',
  vc: 'map[string]int',
  phi: 'map[string]float64',
  entries: `map[string]${renderStruct({ value: 'any', ts: 'number', node: 'string' }, {}).join('\n')}`,
}

const zeroValues: Record<string, string> = {
  any: 'nil',
  bool: 'false',
  int: '0',
  float64: '0.0',
  '*float64': 'nil',
  string: '""',
}

const keyDoesNotExist = 20
const errorNames: Record<number, string> = { 20: 'KeyDoesNotExist', 22: 'PreconditionFailed' }

/**
 * Returns the source of a task's stub.go. The messages come from the grader. The TypeScript stub gives their order, the
 * messages between peers, and the requests that are answered with "Not written yet".
 * Each handler uses only `n` and the imports, so that `reset --from` can copy it into any program.
 */
export function renderGoStub({ number, title }: Task, grader: Grader, stub: string): string {
  const hasPeers = grader.replicas !== undefined || stub.includes('node.every(')
  const picksPeers = stub.includes('function pickPeers')
  const handlers = [...stub.matchAll(/^ {2}node\.on\('(\w+)'.*(?:\n {4}.*)*/gm)]
    .map(([code, type = '']) => renderHandler(type, grader, findTodo(type, code, grader)))
    .join('\n\n')
  const imports = [handlers.includes('json.') && 'encoding/json', 'log', picksPeers && 'math/rand']
  // The node API ignores a `topology` that has no handler, so a task may send one that it doesn't declare.
  const ignoresTopology =
    !('topology' in grader.contract) &&
    grader.scenarios.some((scenario) => buildSeededPlan(scenario, 1).topology !== undefined)
  const statements = [
    hasPeers && initHandler,
    ignoresTopology && topologyHandler,
    handlers,
    hasPeers ? `${runNote}\n${run}` : run,
  ]
  return `// Task ${number}: ${title}
//
// Read the task with: npx workbench show ${number}
// Where it says that the stub supplies a handler, this stub has a TODO.
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
${imports.flatMap((name) => (name ? `\t"${name}"` : [])).join('\n')}

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	n := maelstrom.NewNode()

	// Each message is handled in its own goroutine, so guard any state that you
	// declare here with a sync.Mutex.

${indent(statements.filter(Boolean).join('\n\n'))}
}
${picksPeers ? pickPeers : ''}`
}

const initHandler = `// n.ID() and n.NodeIDs() are empty until init arrives, so start any timers
// here. The library sends the reply.
n.Handle("init", func(msg maelstrom.Message) error {
	return nil
})`

const topologyHandler = `n.Handle("topology", func(msg maelstrom.Message) error {
	// This task doesn't need the topology.
	return n.Reply(msg, map[string]any{"type": "topology_ok"})
})`

const runNote = `// Run fails on a message that has no handler. That includes a peer's reply
// to n.Send, so use n.RPC for a message that gets a reply. n.RPC and n.Reply
// round integers above 2^53, so send a 64-bit hash as a string.`

const run = `if err := n.Run(); err != nil {
	log.Fatal(err)
}`

const pickPeers = `
// pickPeers picks count different peers at random, or all of them if there are
// fewer.
func pickPeers(n *maelstrom.Node, count int) []string {
	var peers []string
	ids := n.NodeIDs()
	for _, i := range rand.Perm(len(ids)) {
		if ids[i] != n.ID() && len(peers) < count {
			peers = append(peers, ids[i])
		}
	}
	return peers
}
`

/** The text of a handler's "Not written yet" error, if it has one. `code` is the TypeScript stub's handler. */
function findTodo(
  type: string,
  code: string,
  { writeType, expectedStubFailure }: Grader,
): string | undefined {
  const [, todo] = /Not written yet: (.*?\.)['`]/.exec(code.replace(/['`] \+\s+['`]/g, '')) ?? []
  // The TypeScript stub's variables don't exist here.
  if (todo !== undefined && !todo.includes('${')) return todo
  // Nor do its working parts, and a stub must not acknowledge a write that it drops.
  const isSupplied = type === writeType || expectedStubFailure !== undefined
  return todo !== undefined || isSupplied ? `handle ${type}.` : undefined
}

function renderHandler(type: string, { contract, replySchemas }: Grader, todo: string | undefined): string {
  const schema = replySchemas[type]
  const body = schema
    ? [...renderDecoding(contract[type] ?? {}), ...renderOutcome(type, schema, todo)]
    : ['// TODO: decode and handle this message from a peer. It needs no reply.', 'return nil']
  return `n.Handle("${type}", func(msg maelstrom.Message) error {\n${indent(body.join('\n'))}\n})`
}

function renderDecoding(fields: FieldKinds): string[] {
  if (Object.keys(fields).length === 0) return []
  return [
    `var req ${renderStruct(fields, mapTypes).join('\n')}`,
    'if err := json.Unmarshal(msg.Body, &req); err != nil {',
    '\treturn err',
    '}',
    '',
  ]
}

function renderOutcome(type: string, schema: ReplySchema, todo: string | undefined): string[] {
  const reply = renderReply(schema)
  const errors = (schema.errors ?? []).map(
    (errorCode) => `return maelstrom.NewRPCError(maelstrom.${errorNames[errorCode]}, "…")`,
  )
  const rejection = errors.length === 0 ? [] : ['// To reject the request:', ...errors.map(commentOut)]
  if (todo !== undefined)
    return [
      '// TODO: replace the error below with this reply:',
      ...reply.map(commentOut),
      ...rejection,
      'return maelstrom.NewRPCError(maelstrom.NotSupported,',
      `\t${JSON.stringify(`Not written yet: ${todo}`)})`,
    ]
  const hasFields = Object.keys(schema.fields).length > 0
  if (hasFields && schema.errors?.includes(keyDoesNotExist))
    return [
      '// TODO: if this node has the key, reply:',
      ...reply.map(commentOut),
      'return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "Key not found")',
    ]
  const advice = hasFields
    ? "fill in the reply from this node's state"
    : type === 'topology'
      ? 'if the task needs them, keep the neighbors in req.Topology[n.ID()]'
      : "apply the request to this node's state"
  return [`// TODO: ${advice}.`, ...rejection, ...reply]
}

function renderReply({ type, fields, items = {} }: ReplySchema): string[] {
  const names = Object.keys(fields)
  if (names.length === 0) return [`return n.Reply(msg, map[string]any{"type": "${type}"})`]
  const rows = Object.entries(fields)
    .filter(([name]) => !name.endsWith('?'))
    .map(([name, kind]) => {
      const goType = getGoType(name, kind, mapTypes)
      return [`"${name}":`, `${zeroValues[goType] ?? `${goType}{}`},`]
    })
  const notes = [
    ...Object.entries(items).map(([name, keys]) => `// Each item of "${name}" has ${listNames(keys)}.`),
    ...names.flatMap((name) => (name.endsWith('?') ? `// See the task for "${name.slice(0, -1)}".` : [])),
  ]
  const lines = [...alignColumns([['"type":', `"${type}",`], ...rows]), ...notes]
  return ['return n.Reply(msg, map[string]any{', ...lines.map(indent), '})']
}

function renderStruct(fields: FieldKinds, maps: Record<string, string>): string[] {
  const rows = Object.entries(fields).map(([declared, kind]) => {
    const name = declared.replace('?', '')
    const tag = `\`json:"${name}"\`${name === declared ? '' : ' // optional'}`
    return [toGoName(name), getGoType(name, kind, maps), tag]
  })
  return ['struct {', ...alignColumns(rows).map(indent), '}']
}

function getGoType(name: string, kind: FieldKind, maps: Record<string, string>): string {
  return (kind === 'object' && maps[name]) || goTypes[kind]
}

function toGoName(name: string): string {
  return name === 'ts' ? 'TS' : name.replace(/(?:^|_)(.)/g, (_, letter) => letter.toUpperCase())
}

/** Pads cells as gofmt does. */
function alignColumns(rows: string[][]): string[] {
  const getWidth = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0))
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(getWidth(column)))
      .join(' ')
      .trimEnd(),
  )
}

function listNames(names: string[]): string {
  return new Intl.ListFormat('en').format(names.map((name) => `"${name}"`))
}

function indent(text: string): string {
  return text.replace(/^(?=.)/gm, '\t')
}

function commentOut(line: string): string {
  return `//\t${line}`
}
