import { Narrator, type Sentence } from '../../client/visualizer/playback/narrator.ts'
import type { Recording } from '../../shared/trace/types.ts'

/** Narrates a whole recording, and returns the sentences in chronological order. */
export function narrateAll({ crew: participants, from, events }: Recording): readonly Sentence[] {
  const narrator = new Narrator(participants, from)
  for (const event of events) narrator.handleEvent(event)
  return narrator.sentences
}
