/** The selection that the inspector and the fault tools share. */
import { expect, test } from 'vitest'
import { Selection } from '../../client/visualizer/inspector/selection.svelte.ts'

test('a node that a scenario step selected does not stay selected beside the node that the user presses', () => {
  const selection = new Selection()
  selection.followStep({ node: 'ana' })
  selection.toggleNode('ben', true)
  selection.toggleNode('chi', true)
  expect([[...selection.nodes], selection.subject]).toEqual([['ben', 'chi'], { node: 'chi' }])
})

test("the next scenario step ends a step's selection, and keeps the user's", () => {
  const selection = new Selection()
  selection.followStep({ node: 'ana' })
  selection.followStep(null)
  expect(selection.subject).toBeNull()
  selection.toggleNode('ben', true)
  selection.followStep(null)
  expect(selection.subject).toEqual({ node: 'ben' })
})
