/** Changes that Stryker leaves out: in the texts of invariants, and in code that the compiler knows to be unreachable. */
const WORDS = {
  shouldIgnore({ node, parent }) {
    if (parent?.type === 'CallExpression' && parent.callee.name === 'assert' && parent.arguments.indexOf(node) === 1) {
      return 'words'
    }
    return node.type === 'SwitchCase' && node.test === null ? 'nobody gets there' : undefined
  },
}

export const strykerPlugins = [{ kind: 'Ignore', name: 'words', value: WORDS }]
