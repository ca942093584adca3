import { createHash } from 'node:crypto'
import { escapeMarkup } from '../../render/format/markup.ts'
import { stylesheet } from './stylesheet.ts'

/** `styles` adds to the shared stylesheet. Both it and `script` are trusted, and are inlined as they are. */
export type PageAssets = { styles?: string; script?: string | undefined }

const productName = 'Gossip Workbench'

/** Every page contains this. See `writeGeneratedFile`. */
export const pageMarker = `<link rel="icon" href="data:,">\n<title>${productName}`

/**
 * Builds a self-contained page from HTML fragments, which follow a heading with the title. Its CSP blocks all requests
 * and any script but `script`.
 */
export function renderPage(title: string, parts: string[], { styles = '', script }: PageAssets = {}): string {
  const policy = [
    "default-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
    'img-src data:',
    "style-src 'unsafe-inline'",
    ...(script ? [`script-src 'sha256-${createHash('sha256').update(script).digest('base64')}'`] : []),
  ]
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    // The empty icon prevents a favicon request.
    `${pageMarker}: ${escapeMarkup(title)}</title>`,
    `<style>${stylesheet}${styles}</style>`,
    '</head>',
    '<body>',
    '<main>',
    `<p class="eyebrow">${productName}</p>`,
    `<h1>${escapeMarkup(title)}</h1>`,
    ...parts,
    '</main>',
    ...(script ? [`<script>${script}</script>`] : []),
    '</body>',
    '</html>',
    '',
  ].join('\n')
}
