// Walks the pages of the host at QINGJIAN_URL in the system's Chromium. chosen.mjs says which walks run.
import { readdirSync } from 'node:fs'
import { defineConfig } from '@playwright/test'
import { chosen, words } from './chosen.mjs'
import { launchOptions, patience } from './house.mjs'

const files = readdirSync(new URL('.', import.meta.url)).filter(name => name.endsWith('.walk.mjs'))

export default defineConfig({
  // A page mostly waits, so two go side by side.
  projects: files.map(file => ({ name: file, testMatch: file })),
  workers: 2,
  grep: chosen(words),
  // Each wait within a walk has a limit of its own.
  timeout: 0,
  reporter: [['list'], ['./totals.mjs']],
  reportSlowTests: null,
  // Each run empties its folder, so each part has its own.
  outputDir: `out/failures/${process.env.QINGJIAN_PART ?? 'named'}`,
  use: { launchOptions, actionTimeout: patience, navigationTimeout: patience, screenshot: 'only-on-failure' },
})
