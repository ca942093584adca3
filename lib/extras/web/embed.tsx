import { sanitize } from '../../render/format/text.ts'
import { RunPlayer } from './player/player.tsx'
import type { RunData } from './player/run-data.ts'

/** Copies JSON data without control characters and lone surrogates, which wouldn't survive HTML parsing. */
export function sanitizeData<T>(data: T): T {
  const replace = (_key: string, value: unknown) =>
    typeof value === 'string' ? sanitize(value).replace(/\p{Surrogate}/gu, '\uFFFD') : value
  return JSON.parse(JSON.stringify(data, replace))
}

/** The player, followed by the data that player/main.tsx plays. */
export function EmbeddedPlayer({ run }: { run: RunData }) {
  const sanitized = sanitizeData(run)
  return (
    <>
      <div className="stack" data-player="">
        <RunPlayer run={sanitized} />
      </div>
      <script type="application/json">{JSON.stringify(sanitized).replaceAll('<', '\\u003c')}</script>
    </>
  )
}
