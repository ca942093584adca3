/** player/main.tsx, bundled for the browser by bin/build/extras.mjs. */
declare module 'virtual:player' {
  const source: string
  export default source
}
