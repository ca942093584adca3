import { createHash } from 'node:crypto'
import { escapeMarkup } from '../text/markup.ts'
import { playerScript } from './player.ts'
import { stylesheet } from './stylesheet.ts'

/** Builds a self-contained page from HTML fragments. Its CSP blocks all requests and any script but ours. */
export function renderPage(title: string, parts: string[]): string {
  const hash = createHash('sha256').update(playerScript).digest('base64')
  const policy = `default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'sha256-${hash}'`
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    // Prevents a favicon request.
    '<link rel="icon" href="data:,">',
    `<title>${escapeMarkup(title)}</title>`,
    `<style>${stylesheet}</style>`,
    '</head>',
    '<body>',
    `<h1>${escapeMarkup(title)}</h1>`,
    ...parts,
    `<script>${playerScript}</script>`,
    '</body>',
    '</html>',
    '',
  ].join('\n')
}
