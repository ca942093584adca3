import { posix } from 'node:path'

const extensionsByLanguage = {
  Python: ['py', 'ipynb'],
  Java: ['java', 'jar'],
  Kotlin: ['kt'],
  Scala: ['scala'],
  Rust: ['rs'],
  Ruby: ['rb'],
  C: ['c'],
  'C++': ['cc', 'cpp', 'cxx'],
  'C#': ['cs'],
  'F#': ['fs'],
  Clojure: ['clj'],
  Elixir: ['ex', 'exs'],
  Erlang: ['erl'],
  Haskell: ['hs'],
  OCaml: ['ml'],
  PHP: ['php'],
  Perl: ['pl'],
  Lua: ['lua'],
  Swift: ['swift'],
  Zig: ['zig'],
  Dart: ['dart'],
  Julia: ['jl'],
  Nim: ['nim'],
  R: ['r'],
  JSX: ['jsx', 'tsx'],
}
const languages = new Map(
  Object.entries(extensionsByLanguage).flatMap(([language, extensions]) =>
    extensions.map((extension) => [extension, language]),
  ),
)
const archiveExtensions = ['zip', 'tar', 'gz', 'tgz', 'bz2', 'xz', 'zst', 'rar', '7z']

/** Prose, data and media. They can quote a program, but aren't one. */
export const isDocument = (name: string) =>
  /\.(md|html|pdf|docx?|pptx?|jsonl?|edn|ya?ml|xml|csv|map|log|png|jpe?g|gif|svg|mp4|mov)$/i.test(name) &&
  !describeUnsupported(name)

/** If a file looks like work that can't be graded as it is, returns the rest of a sentence that starts with its name. */
export function describeUnsupported(name: string): string | undefined {
  const extension = posix.extname(name).slice(1).toLowerCase()
  if (archiveExtensions.includes(extension))
    return (
      "wasn't unpacked. Only zip archives are, and not if they're inside another archive. " +
      'Replace it with its contents, and grade again.'
    )
  if (/\.([cm]?[jt]s|go)\.txt$/i.test(name))
    return 'has an extra .txt at the end of its name. Rename it, and grade again.'
  if (extension === 'go' && !name.endsWith('.go'))
    return 'must end in a lowercase .go for Go to read it. Rename it, and grade again.'
  if (/(_\d+_(text|link)|onlinetext)\.html$/i.test(name))
    return 'is a text or link submission. Programs must be uploaded as files.'
  const language = languages.get(extension)
  return language && `is written in ${language}. Submissions must be in TypeScript, JavaScript or Go.`
}
