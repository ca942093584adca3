/** The bundled source of realm/main.ts, supplied by the build. */
declare module 'virtual:realm' {
  const source: string
  export default source
}

/** The bundled source of node-js/main.ts, supplied by the build. */
declare module 'virtual:node-js' {
  const source: string
  export default source
}

/** The bundled source of go/main.ts, supplied by the build. */
declare module 'virtual:go' {
  const source: string
  export default source
}

/** The bundled source of node-inspect-extracted, supplied by the build. */
declare module 'virtual:inspector' {
  const source: string
  export default source
}

/** The bundled source of probe/main.ts, supplied by the build. */
declare module 'virtual:probe' {
  const source: string
  export default source
}
