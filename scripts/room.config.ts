/** Builds `library/room.ts` to one file without dependencies, beside the page. */
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vite'
import { compressed } from './compressed.ts'
import { simplePeer } from './simple-peer.ts'

const at = (file: string): string => fileURLToPath(new URL(`../library/${file}`, import.meta.url))

export default defineConfig({
  root: 'library',
  base: './',
  publicDir: false,
  plugins: [simplePeer(), compressed()],
  worker: { format: 'es' },
  build: {
    outDir: '../dist',
    emptyOutDir: false,
    modulePreload: false,
    sourcemap: true,
    target: 'es2023',
    rolldownOptions: {
      input: at('room.ts'),
      preserveEntrySignatures: 'strict',
      checks: { bundlerTimings: false },
      output: { entryFileNames: 'room.js', codeSplitting: false },
    },
  },
})
