import { expect, it } from 'vitest'
import { rebaseImports } from '../../../lib/course/workspace/import-paths.ts'

it.each([
  ["import { a } from './a.ts'", "import { a } from '../one/a.ts'"],
  ['import type {\n  A,\n} from "./a"', 'import type {\n  A,\n} from "../one/a"'],
  ["import './a'; export * from '.'", "import '../one/a'; export * from '../one'"],
  ["require('../two/a')", "require('./a')"],
  ['import(/* lazy */ `./a`)', 'import(/* lazy */ `../one/a`)'],
])('rebases %s', (source, expected) => {
  expect(rebaseImports(source, '/ws/one', '/ws/two')).toBe(expected)
})

it.each(["import '../shared/a'", "import 'gossip-workbench'", "Array.from('./a')", "log({ from: './a' })"])(
  'leaves %s unchanged',
  (source) => {
    expect(rebaseImports(source, '/ws/one', '/ws/two')).toBe(source)
  },
)
