// Exits with a message on a Node that is too old. Node parses all static imports before it runs any, so start.mjs,
// test.mjs and flotilla.mjs load the rest with `import()`. They and this file use only the syntax of Node 12.
if (parseInt(process.versions.node, 10) < 26) {
  console.error('Flotilla needs Node 26 or later. This is Node ' + process.versions.node + '.')
  console.error('Get it at https://nodejs.org, or with a version manager: nvm install 26')
  process.exit(1)
}
