/** The texts about notifications while the page is closed. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { PushProblem } from '../../view.ts'
import { GENERAL } from './general.ts'

export const PUSH = textsOf('push')

export const pushProblemText = (why: PushProblem): string =>
  why === 'denied' ? GENERAL.notificationsBlocked : PUSH[why]
