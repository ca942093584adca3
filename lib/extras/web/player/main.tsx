import { createRoot } from 'react-dom/client'
import { browser } from './browser.ts'
import { RunPlayer } from './player.tsx'

for (const root of browser.document.querySelectorAll('[data-player]')) {
  const run = JSON.parse(root.nextElementSibling?.textContent ?? '')
  const choices = [...(root.parentElement?.querySelectorAll('.explanation input') ?? [])]
  // Hydration would need identical markup, and an earlier release may have saved a class's section.
  createRoot(root).render(<RunPlayer run={run} choices={choices} />)
}
