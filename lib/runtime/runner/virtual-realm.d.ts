/** A bundled script as a string. bin/build/modules.mjs and extras.mjs list them. */
declare module 'virtual:*' {
  const source: string
  export default source
}
