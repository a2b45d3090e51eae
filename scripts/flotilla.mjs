#!/usr/bin/env node
// `npx flotilla`: runs the signaling server with the built page from the installed package. Builds and writes nothing.
// options.mjs lists its other commands.
import './node-version.mjs'
import { fileURLToPath } from 'node:url'

void import('./options.mjs').then(({ readOptions }) => {
  const { program, args } = readOptions('flotilla')
  process.argv.splice(2, Infinity, ...args)
  if (!process.env.DIST) process.env.DIST = fileURLToPath(new URL('../dist', import.meta.url))
  if (!process.env.CERTIFICATES) process.env.CERTIFICATES = 'off'
  return import(`../lib/server/${program}.js`)
})
