/** Delayed flags for states that are often momentary, so that the UI does not flicker during a normal edit. */
import type { Millis } from '../../view.ts'

interface DelayedFlag {
  readonly on: boolean
}

/**
 * Turns on once `condition` has been true continuously for `ms`, and off as soon as it is false. Call during component
 * initialization.
 */
export function sustained(condition: () => boolean, ms: number): DelayedFlag {
  const holds = $derived(condition())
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

/** Turns on once the clock passes `moment` (null: never). Call during component initialization. */
export function deadlinePassed(moment: () => Millis | null): DelayedFlag {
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
