/** Delays for states that often last only a moment, so that a normal edit does not flicker. */
import type { Millis } from '../../view.ts'

interface Later {
  readonly on: boolean
}

/**
 * Becomes true once `is` has been true for `ms` without a break, and false at once when `is` becomes false. Call it while a component is
 * created.
 */
export function held(is: () => boolean, ms: number): Later {
  const holds = $derived(is())
  let lasted = $state(false)
  $effect(() => {
    if (!holds) return
    const timer = setTimeout(() => (lasted = true), ms)
    return () => {
      clearTimeout(timer)
      lasted = false
    }
  })
  return {
    get on() {
      return holds && lasted
    },
  }
}

/** Becomes true once the clock has passed `moment` (null: never). Call it while a component is created. */
export function past(moment: () => Millis | null): Later {
  const due = $derived(moment())
  let reached = $state<Millis | null>(null)
  $effect(() => {
    if (due === null) return
    const timer = setTimeout(() => (reached = due), Math.max(0, due - Date.now()))
    return () => clearTimeout(timer)
  })
  return {
    get on() {
      return due !== null && (reached === due || due <= Date.now())
    },
  }
}
