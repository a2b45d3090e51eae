/** Exported chats have a line for each message that was deleted. */

/** WhatsApp on Android says so in the language of the phone, behind the time and the sender. */
const DELETED = new RegExp(
  `^.{0,40}\\p{Nd}[:.]\\p{Nd}{2}.*:\\s(?:${[
    'This message was deleted|You deleted this message|Diese Nachricht wurde gelöscht|Du hast diese Nachricht gelöscht',
    'Ce message a été supprimé|Vous avez supprimé ce message|Se eliminó este mensaje|Eliminaste este mensaje|Mensagem apagada',
    'Questo messaggio è stato eliminato|Hai eliminato questo messaggio|Dit bericht is verwijderd|Данное сообщение удалено',
    'このメッセージは削除されました|تم حذف هذه الرسالة',
  ].join('|')})[.。]?$`,
  'gmu',
)

export function withoutDeleted(text: string): string {
  return text.replaceAll(DELETED, '')
}
