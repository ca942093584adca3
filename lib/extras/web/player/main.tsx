import { hydrateRoot } from 'react-dom/client'
import { browser } from './browser.ts'
import { RunPlayer } from './player.tsx'

for (const root of browser.document.querySelectorAll('[data-player]')) {
  const run = JSON.parse(root.nextElementSibling?.textContent ?? '')
  hydrateRoot(root, <RunPlayer run={run} explanation={root.parentElement?.querySelector('.explanation')} />)
}
