/** Carries out the wishes about the open list. */
import { moveCaret } from '../../shared/list-client/queries.ts'
import type { ItemId, Wish } from '../view.ts'
import type { Edits } from './edits.ts'
import { bringingBack } from './item-history.ts'
import type { ListState } from './list-state.ts'
import type { PageWish } from './page-actions.ts'

export function wishOfList(list: ListState, wish: Exclude<Wish, PageWish>): void {
  const { edits } = list
  switch (wish.do) {
    case 'add':
      return edits.add(wish.after, wish.items, wish.stood, wish.follows)
    case 'paste':
      return edits.paste(wish.id, wish, wish.items, wish.isSplit)
    case 'join':
      return edits.join(wish)
    case 'edit':
      return edits.do({ type: 'edit', id: wish.id, revision: wish.revision, was: wish.was, text: wish.text }, 'edit')
    case 'caret':
      return moveCaret(list.open.life, wish.at)
    case 'check':
      return edits.do({ type: 'check', id: wish.id, done: wish.done }, 'check')
    case 'take':
    case 'give-back':
    case 'seen-first':
      return list.takes.wish(wish)
    case 'move':
      return edits.do({ type: 'move', id: wish.id, after: wish.after }, 'move')
    case 'rename':
      return edits.do({ type: 'rename', name: wish.name }, 'rename')
    case 'untick-done':
    case 'delete-done':
      return edits.allDone(wish.do)
    case 'delete':
      return edits.delete(wish.id, wish.was)
    case 'bring-back':
      return bringBack(edits, wish)
    case 'again':
    case 'dismiss':
      return edits[wish.do](wish.id)
    case 'use-other':
      return list.useOther(wish.id)
    case 'keep-this':
      return list.replaced.drop(wish.id)
    case 'undo':
      return edits.undo(wish.of)
    case 'redo':
      return edits.redo()
    case 'send-again':
      return edits.sendAgain(wish.toast)
    case 'dismiss-toast':
      return edits.dismissToast(wish.toast)
    case 'dismiss-notice':
      return list.dismiss(wish.notice)
    case 'keep-on-server':
      return void list.open.onServer.ask(wish.on)
    case 'end-lab':
      return list.open.faults?.end()
    case 'go-on':
    case 'use-that':
    case 'fine':
    case 'seen-back':
      return list.goingOn.wish(wish)
    default:
      return wish satisfies never
  }
}

function bringBack(edits: Edits, { id, text }: { readonly id: ItemId; readonly text?: string }): void {
  const slot = edits.look().overlay.list.order.find(id)
  if (text === undefined) edits.do({ type: 'restore', id }, 'restore')
  else if (slot !== null) edits.together(bringingBack(slot, text), edits.toast({ is: 'brought-back', text }))
}
