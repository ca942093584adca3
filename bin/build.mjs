#!/usr/bin/env node
// @ts-check
// Builds dist/, or says what the build lacks. This file must run without node_modules, and on Node.js 12.

// npx may run "prepare" before `npx workbench`, and hides its errors. The command itself then says what's wrong.
if (process.env.npm_command === 'exec' && process.env.npm_lifecycle_event === 'prepare')
  process.on('exit', () => process.exit(0))

import('./preflight.mjs').then(() => import('./build/dist.mjs'))
