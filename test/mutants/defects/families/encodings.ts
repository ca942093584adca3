import type { Defect } from '../defect.ts'
import { admitRepairedItems, decodeWith } from '../mechanisms.ts'
import type { Item } from '../payloads.ts'
import { hasData, repairsData } from '../scopes.ts'

const editString = (edit: (text: string) => Item) => (item: Item) =>
  typeof item === 'string' ? edit(item) : item

export const encodings: Defect[] = [
  {
    name: 'mangles-emoji',
    summary: 'Encodes each half of a surrogate pair separately, which turns it into U+FFFD.',
    source: 'https://github.com/MattiaPispisa/crdt/issues/103',
    scopes: [hasData],
    createHooks: () => decodeWith(editString((text) => text.replace(/[\ud800-\udfff]/g, '\ufffd'))),
  },
  {
    name: 'cuts-at-newline',
    summary: 'Reads a string only up to its first newline.',
    source: 'A value is any JSON number or string, and a key is any string.',
    scopes: [hasData],
    createHooks: () => decodeWith(editString((text) => text.replace(/\n.*/s, ''))),
  },
  {
    name: 'numbers-are-float32',
    summary: 'Packs numbers into 32-bit floats.',
    source: 'A value is any JSON number or string, and a key is any string.',
    scopes: [hasData],
    createHooks: () =>
      decodeWith((item) => {
        // Infinity isn't JSON, and would crash the program.
        return typeof item === 'number' && Number.isFinite(Math.fround(item)) ? Math.fround(item) : item
      }),
  },
  {
    name: 'repair-splits-at-commas',
    summary: 'Requests missing items in one comma-separated string, so it never gets one that has a comma.',
    source: 'A value is any JSON number or string, and a key is any string.',
    scopes: repairsData,
    createHooks: () => admitRepairedItems((item) => (String(item).includes(',') ? undefined : item)),
  },
  {
    name: 'repair-parses-numeric-strings',
    summary: 'Repair turns a string such as "7" or "007" into a number.',
    source: '1 and "1" are different values, and a key is any string.',
    scopes: repairsData,
    createHooks: () =>
      admitRepairedItems(editString((text) => (/^-?\d{1,20}(\.\d+)?$/.test(text) ? Number(text) : text))),
  },
]
