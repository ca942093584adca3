import xterm from '@xterm/headless'
import { expect, it } from 'vitest'
import { renderSvg } from './svg.ts'

async function render(output: string): Promise<string[]> {
  const terminal = new xterm.Terminal({ cols: 20, rows: 5, allowProposedApi: true })
  await new Promise<void>((resolve) => terminal.write(output, resolve))
  return renderSvg(terminal).split('\n')
}

it('merges words of the same style into one text element, sized to its columns', async () => {
  const lines = await render('a <b>  \u001b[1;31mno\u001b[0m')
  expect(lines.filter((line) => line.startsWith('<text'))).toEqual([
    '<text x="0" y="15" textLength="50" fill="#dfe3ea">a &#60;b></text>',
    '<text x="70" y="15" textLength="20" fill="#ff7b72" font-weight="bold">no</text>',
  ])
})

it('merges lines and blocks of the same color into one path', async () => {
  const lines = await render('\u001b[2m│\r\n└──\u001b[0m █▄')
  expect(lines.filter((line) => line.startsWith('<path'))).toEqual([
    '<path fill="#dfe3ea" fill-opacity=".6" d="M4.25 0h1.5v20h-1.5zM4.25 20h1.5v10.5h-1.5zM5.75 29h4.25v1.5h-4.25zM10 29h20v1.5h-20z"/>',
    '<path fill="#dfe3ea" d="M40 20h10v20h-10zM50 30h10v10h-10z"/>',
  ])
})

it('renders inverse video as dark text on a colored background', async () => {
  const lines = await render('\u001b[7;32mon ─\u001b[0m')
  expect(lines.slice(3, 6)).toEqual([
    '<path fill="#7ee787" d="M0 0h40v20h-40z"/>',
    '<path fill="#16191f" d="M30 9h10v1.5h-10z"/>',
    '<text x="0" y="15" textLength="20" fill="#16191f">on</text>',
  ])
})

it('trims trailing empty lines', async () => {
  const [svg] = await render('one\r\n\r\nthree')
  expect(svg).toContain('width="230" height="90"')
})
