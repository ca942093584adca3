// @ts-check
// esbuild's `inject` option replaces each global that is named here with the export.
export { FastSegmenter as 'Intl.Segmenter' } from '../../lib/ui/text/fast-segmenter.ts'
