/** Moves a toast off the focused field, and off every element with the class `keep-clear`. */
import { caretLine } from '../rows/caret.ts'
import { focusedField, visibleSpan, type VerticalSpan } from './screen-keyboard.ts'

const GAP_PX = 8

/**
 * Returns a cleanup function. Checks in every frame, because no event reports all that can move a field, and a toast is
 * short-lived. `isHeld`: the user is about to press the toast. That blurs the field, and the toast must not move before
 * the click.
 */
export function keepClear(toast: HTMLElement, isHeld: () => boolean): () => void {
  const marked = document.getElementsByClassName('keep-clear')
  const place = (): void => {
    frame = requestAnimationFrame(place)
    const field = focusedField()
    if (field === null && isHeld()) return
    // Offsets ignore transforms.
    const home = { top: toast.offsetTop, bottom: toast.offsetTop + toast.offsetHeight }
    const others = Array.from(marked, (element) => element.getBoundingClientRect()).filter(({ height }) => height > 0)
    const typed = field === null ? [] : [field.getBoundingClientRect()]
    // Where room is short, the field comes first, and of a very tall field the line with the caret.
    const shift =
      shiftToClear(home, [...typed, ...others]) ??
      shiftToClear(home, typed) ??
      (field instanceof HTMLTextAreaElement ? shiftToClear(home, [caretLine(field)]) : undefined)
    toast.style.transform = shift ? `translateY(${shift}px)` : ''
  }
  let frame = requestAnimationFrame(place)
  return () => cancelAnimationFrame(frame)
}

/** The shortest move after which the box is on screen and overlaps no obstacle, if there is one. */
function shiftToClear({ top, bottom }: VerticalSpan, obstacles: readonly VerticalSpan[]): number | undefined {
  const visible = visibleSpan()
  const beside = obstacles.flatMap((other) => [other.top - GAP_PX - bottom, other.bottom + GAP_PX - top])
  return [0, visible.bottom - GAP_PX - bottom, ...beside]
    .filter((by) => top + by >= visible.top && bottom + by <= visible.bottom)
    .toSorted((a, b) => Math.abs(a) - Math.abs(b))
    .find((by) => obstacles.every((other) => bottom + by <= other.top || top + by >= other.bottom))
}
