/** `flotilla`, and `/flotilla/room.js` of the signaling server: state that all tabs with one link agree on. */
export { defineRoom } from './room/define-room.ts'
export { countPending, deleteRoom, forgetRoom, openRoom, readRoom } from './room/open-in-browser.ts'
