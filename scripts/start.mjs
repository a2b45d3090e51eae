// `npm start`: checks Node's version, and then runs serve.mjs.
import './node-version.mjs'

void import('./serve.mjs')
