#!/usr/bin/env node
// `npx flotilla`: runs the signaling server with the built page from the installed package. Builds and writes nothing.
// options.mjs lists its other commands.
import './node-version.mjs'
import { fileURLToPath } from 'node:url'
import { readOptions } from './options.mjs'

const { program, args } = readOptions('flotilla')
process.argv.splice(2, Infinity, ...args)
process.env.DIST ||= fileURLToPath(new URL('../dist', import.meta.url))
process.env.CERTIFICATES ||= 'off'
await import(`../lib/server/${program}.js`)
