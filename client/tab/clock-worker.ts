/**
 * A single timer in a Worker, which browsers do not throttle when the page is hidden. Each message (a delay in ms)
 * replaces the previous timer.
 */
let alarm: ReturnType<typeof setTimeout> | undefined

addEventListener('message', (event: MessageEvent<number>) => {
  clearTimeout(alarm)
  alarm = setTimeout(() => postMessage(null), event.data)
})
