import { Narrator, type Sentence } from '../../client/visualizer/playback/narrator.ts'
import type { Recording } from '../../shared/trace/types.ts'

/** All sentences of a recording, in the order of time. */
export function tellAll({ crew, from, events }: Recording): readonly Sentence[] {
  const teller = new Narrator(crew, from)
  for (const event of events) teller.hear(event)
  return teller.sentences
}
