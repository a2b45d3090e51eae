/** Seats with Yjs and y-websocket, whose server stores the document. */
import { WebsocketProvider } from 'y-websocket'
import { openSeats } from './yjs-seats.ts'

await openSeats((server, name, doc) => new WebsocketProvider(server, name, doc))
