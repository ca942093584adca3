import { FastSegmenter } from '../../lib/ui/text/fast-segmenter.ts'

// Matches the build, which makes this substitution in bundled packages such as Ink.
Object.assign(Intl, { Segmenter: FastSegmenter })
