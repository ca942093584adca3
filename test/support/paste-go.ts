const packages = [
  ...'bytes cmp context errors fmt log maps math slices sort strconv strings sync time'.split(' '),
  ...'crypto/sha256 encoding/binary encoding/hex encoding/json hash/fnv math/rand/v2 sync/atomic'.split(' '),
]

/** The top-level declarations of formatted Go, by name, without the package clause and the imports. */
function listDeclarations(source: string): [string, string][] {
  return source
    .split(/^(?=(?:func|type|var|const) )/m)
    .slice(/^(func|type|var|const) /.test(source) ? 0 : 1)
    .map((text) => [
      /^\w+ (?:\(\w+ \*?(\w+)\) |\(\s*(?:\/\/.*\s*)*)?(\w+)/.exec(text)?.slice(1).join('.') ?? text,
      text,
    ])
}

/** What a learner gets by pasting each listing into a stub: it replaces any declaration of the same name, and imports follow. */
export function pasteGo(stub: string, listings: string[]): string {
  const code = [...new Map([stub, ...listings].flatMap(listDeclarations)).values()].join('\n')
  const bare = code.replace(/"(\\.|[^"\\\n])*"|\/\/.*/g, '')
  const imports = packages.filter((path) =>
    new RegExp(`(?<![\\w.])${path.replace('/v2', '').split('/').at(-1)}\\.[A-Z]`).test(bare),
  )
  const library = 'maelstrom "github.com/jepsen-io/maelstrom/demo/go"'
  return `package main\n\nimport (\n${imports.map((path) => `\t"${path}"\n`).join('')}\n\t${library}\n)\n\n${code}`
}
