/** Tests which tools are offered for the selected nodes. */
import { expect, test } from 'vitest'
import { toolsFor } from '../../client/visualizer/tools.ts'
import { drawn, frameOf } from './fixture.ts'

const frame = frameOf({ nodes: [drawn('ana'), drawn('dov', { state: 'gone' })] })
const toolOf = (node: string, sign: string) =>
  toolsFor(frame, new Set([node])).ofBoats.find((tool) => tool.sign === sign)

test('the toolbar offers a restart for a stopped node, and a crash for a running one', () => {
  expect(toolOf('dov', 'open')).toMatchObject({ label: 'Restart', actions: [{ do: 'open', node: 'dov' }] })
  expect(toolOf('ana', 'crash')!.actions).toEqual([{ do: 'crash', node: 'ana' }])
  expect([toolOf('dov', 'crash'), toolOf('ana', 'open')]).toEqual([undefined, undefined])
})
