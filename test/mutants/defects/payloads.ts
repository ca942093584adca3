// Where the solutions' messages hold the clients' data, so that a defect can edit it and leave the protocol intact.
import type { Body } from 'gossip-workbench'

/** A broadcast value, a set's element or a store's key. */
export type Item = number | string

/** Returns undefined to leave the item out. */
export type ItemEdit = (item: Item) => Item | undefined

type Row = Record<string, unknown>

const listFields = ['messages', 'elements', 'add_set', 'remove_set', 'items', 'entries']

export const isRecord = (value: unknown): value is Row =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const mapRecord = (record: Row, edit: (value: unknown, key: string) => unknown): Row =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, edit(value, key)]))

export const isWrite = ({ type }: Body) => /^(broadcast|add|remove|buy)$|write$|merge$/.test(type)

/** Returns an edited copy, or undefined if the message is about one item, and that item is left out. */
export function editItems(body: Body, edit: ItemEdit): Body | undefined {
  if (body.type === 'broadcast_ack') return body
  for (const field of ['message', 'element', 'key'])
    if (field in body) return editField(body, field, edit) as Body | undefined
  const edited = { ...body }
  for (const field of listFields) {
    const rows = body[field]
    if (rows === undefined) continue
    const editOne: ItemEdit = field === 'entries' ? (key) => edit(key)?.toString() : edit
    const editRows = (list: unknown[]) =>
      list.map((row) => editRow(row, editOne)).filter((row) => row !== undefined)
    edited[field] = isRecord(rows)
      ? Object.fromEntries(editRows(Object.entries(rows)) as [string, unknown][])
      : editRows(rows as unknown[])
  }
  return edited
}

function editRow(row: unknown, edit: ItemEdit): unknown {
  if (typeof row !== 'object') return edit(row as Item)
  if (isRecord(row)) return editField(row, 'key' in row ? 'key' : 'value', edit)
  const [first, state] = row as [Item, unknown]
  const item = edit(first)
  return item === undefined ? undefined : [item, state]
}

function editField(row: Row, field: string, edit: ItemEdit): Row | undefined {
  const item = edit(row[field] as Item)
  return item === undefined ? undefined : { ...row, [field]: item }
}

export function listItems(body: Body): Item[] {
  const items: Item[] = []
  editItems(body, (item) => void items.push(item))
  return items
}

/** Edits the values in a store's message. Other messages stay the same. */
export function editStoredValues(body: Body, edit: (value: unknown, key: string) => unknown): Body {
  const editEntry = (entry: unknown, key: string) => ({
    ...(entry as Row),
    value: edit((entry as Row).value, key),
  })
  if (body.entries === undefined) return body
  if (isRecord(body.entries)) return { ...body, entries: mapRecord(body.entries, editEntry) }
  const entries = (body.entries as ({ key: string } | [string, Row[]])[]).map((row) =>
    Array.isArray(row)
      ? [row[0], row[1].map((version) => editEntry(version, row[0]))]
      : editEntry(row, row.key),
  )
  return { ...body, entries }
}
