/** The texts about notifications while the page is closed. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { PushObstacle } from '../../view.ts'
import { GENERAL } from './general.ts'

export const PUSH = textsOf('push')

export const pushProblemText = (why: PushObstacle | 'failed'): string =>
  why === 'denied' ? GENERAL.notificationsBlocked : PUSH[why]
