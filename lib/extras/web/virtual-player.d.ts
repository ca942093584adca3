/** player/main.tsx, bundled for the browser by bin/build/modules.mjs. */
declare module 'virtual:player' {
  const source: string
  export default source
}
