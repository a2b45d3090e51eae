import { useEffect, useState } from 'react'
import { createBallot, findBallot } from './ballots.ts'
import { averageOf, CARDS, roundOf } from './poker.ts'
import { nameOf, room, useRoom } from './room.ts'
import { Header, Offline, Sidebar, Waiting } from './Shell.tsx'

export function App() {
  const { state } = useRoom()
  useReveal()
  return (
    <>
      <Header />
      <main>
        <h1>{state.story || 'What do you want to estimate?'}</h1>
        <Status />
        <Offline />
        <Waiting />
        <Table />
        <Hand key={state.round} />
        <NextStory />
      </main>
      <Sidebar />
    </>
  )
}

function NextStory() {
  const { optimistic } = useRoom()
  const [story, setStory] = useState('')
  const [error, setError] = useState('')
  function ask(): void {
    setStory('')
    setError('')
    // `optimistic` includes this user's previous story, which may still be pending.
    room.do.ask({ story, seen: roundOf(optimistic) }).catch(({ message }: Error) => {
      setError(message)
      setStory((typed) => typed || story)
    })
  }
  return (
    <>
      {error && <p role="alert">{error}</p>}
      <form
        onSubmit={(event) => {
          event.preventDefault()
          ask()
        }}
      >
        <label>
          Next story{' '}
          <input
            value={story}
            onChange={(event) => setStory(event.target.value)}
            required
            maxLength={200}
            autoComplete="off"
            placeholder="Export as CSV"
          />
        </label>
        <button className="primary">Start voting</button>
      </form>
    </>
  )
}

/** Reveals this player's card once the agreed state says that voting has ended. */
function useReveal(): void {
  const { state, me } = useRoom()
  const vote = state.votes[me.id]
  const hash = state.ends === null && vote?.card === null ? vote.hash : undefined
  useEffect(() => {
    const ballot = findBallot(hash)
    // The command is refused if the next round has begun meanwhile, and then the card no longer matters.
    if (ballot) room.do.reveal(ballot).catch(() => {})
  }, [hash])
}

function Status() {
  const { state, me } = useRoom()
  const average = averageOf(state.votes)
  let text = state.votes[me.id] ? 'Your card is hidden until voting ends.' : 'Pick a card.'
  if (state.ends === null) {
    text = average === null ? 'Voting has ended.' : `The average is ${Number(average.toFixed(1))}.`
  }
  return <p role="status">{state.round === 0 ? 'Invite your team, then enter a story.' : text}</p>
}

/** One card for each person who is here, and for each voter who has left. */
function Table() {
  const { state, people } = useRoom()
  const absent = Object.entries(state.votes).filter(([id]) => !people.some((person) => person.id === id))
  const players = [...people, ...absent.map(([id, { name }]) => ({ id, name: `${name} (away)`, isMe: false }))]
  return (
    <div className="stage">
      <ul className="table" aria-label="Players">
        {players.map((player) => {
          const vote = state.votes[player.id]
          const [look, label] = !vote
            ? ['empty', 'no card']
            : vote.card === null
              ? ['hidden', 'hidden card']
              : ['open', vote.card]
          return (
            <li key={player.id} className={player.isMe ? 'me' : undefined}>
              <span className={`card ${look}`} role="img" aria-label={`${nameOf(player)}: ${label}`}>
                {vote?.card}
              </span>
              {nameOf(player) + (player.isMe ? ' (you)' : '')}
            </li>
          )
        })}
      </ul>
      {state.ends !== null && (
        <p className="clock">
          <Countdown ends={state.ends} />
          <button onClick={() => void room.do.closeEarly(roundOf(state))}>Reveal now</button>
        </p>
      )}
    </div>
  )
}

function Countdown({ ends }: { ends: number }) {
  const [now, setNow] = useState(room.now)
  useEffect(() => {
    const interval = setInterval(() => setNow(room.now()), 200)
    return () => clearInterval(interval)
  }, [])
  return <span role="timer">{Math.max(0, Math.ceil((ends - now) / 1000))} s</span>
}

function Hand() {
  const { state, optimistic, me } = useRoom()
  const [error, setError] = useState('')
  const chosen = findBallot(optimistic.votes[me.id]?.hash)?.card
  const { round } = state
  const vote = (card: string) =>
    room.do
      .vote({ ...roundOf(state), name: nameOf(me), hash: createBallot(me.id, card, { room: room.secret, round }) })
      .catch(({ message }: Error) => setError(message))
  return (
    <fieldset className="hand" aria-label="Your cards" disabled={state.ends === null}>
      {CARDS.map((card) => (
        <button key={card} className="card" aria-pressed={card === chosen} onClick={() => void vote(card)}>
          {card}
        </button>
      ))}
      {error && <p role="alert">{error}</p>}
    </fieldset>
  )
}
