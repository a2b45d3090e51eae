/** A list fixture that is written and read as an outline: `bags #Dairy milk`. */
import { END, type ItemId } from '../../shared/list/commands.ts'
import { ListFixture } from './fixture.ts'

export class SectionsFixture extends ListFixture {
  constructor(outline: string) {
    super()
    for (const word of outline.split(' ')) {
      this.do('ada', {
        type: 'add',
        after: END,
        text: word.replace('#', ''),
        ...(word.startsWith('#') && { heading: true }),
      })
    }
  }

  get outline(): string {
    const { items } = this.list.view()
    return items.map(({ text, heading, done }) => `${heading ? '#' : ''}${text}${done ? '✓' : ''}`).join(' ')
  }

  /** The id of the item with this text, even if it is deleted. */
  id(text: string): ItemId {
    for (let slot = this.list.order.first; slot !== null; slot = slot.next) {
      if (slot.item.text === text) return slot.item.id
    }
    throw new Error(`no such item: ${text}`)
  }
}
