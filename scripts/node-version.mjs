// Checks Node's version. It is imported first, and uses only syntax that every Node with ES modules can parse.
if (parseInt(process.versions.node, 10) < 26) {
  console.error('Flotilla needs Node 26 or later. This is Node ' + process.versions.node + '.')
  console.error('Get it at https://nodejs.org, or with a version manager: nvm install 26')
  process.exit(1)
}
