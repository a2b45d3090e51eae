/** Tests importing plain-text task formats: todo.txt, Org mode and Logseq. */
import { describe, expect, test } from 'vitest'
import { asNewLists, preview } from './preview.ts'

describe('todo.txt import', () => {
  const tasks = [
    'x 2026-01-02 2026-01-01 Buy milk +home @shop',
    'x 2026-01-01 (A) Eggs',
    '(B) 2026-01-01 Ask @kim about +garden tools due:2026-01-03 +home',
    'Train at 10:30 https://a.example/b',
  ]
  const wanted = '✓Buy milk | ✓Eggs | Ask @kim about +garden tools | Train at 10:30 https://a.example/b'

  test('ticks finished todo.txt tasks and strips dates, priorities and tags, under any file name', () => {
    expect(preview(`${tasks.join('\r\n')}\r\n`, 'todo.txt')).toBe(wanted)
    expect(preview(tasks.join('\n'), '')).toBe(wanted)
    expect(preview('x Rye\n(A) Oats\nRice\n', 'todo.txt')).toBe('✓Rye | Oats | Rice')
  })

  test('recognizes todo.txt by its dates and labels when no task has a priority or is done', () => {
    const plain = '2026-01-01 Buy milk +home @shop\n2026-01-02 Call Kim @phone due:2026-01-03\nRice\n'
    for (const file of ['todo.txt', 'tasks.txt', '']) expect(preview(plain, file)).toBe('Buy milk | Call Kim | Rice')
    expect(preview('Rye +küche\nOats\n', 'todo (1).txt')).toBe('Rye | Oats')
    expect(preview('2026-01-01 Rye\nOats\n', 'todo.txt')).toBe('Rye | Oats')
  })

  test('keeps lone dates and mentions in a file with another name', () => {
    expect(preview('2026-01-01 Dentist\n2026-01-02 Vet\n', 'dates.txt')).toBe('2026-01-01 Dentist | 2026-01-02 Vet')
    expect(preview('Ask @kim\nThank @robin\n', '')).toBe('Ask @kim | Thank @robin')
  })

  test('does not apply todo.txt rules to ordinary lists, even in a file named todo.txt', () => {
    expect(preview('- [x] Rye\n- Oats +2 @home\n', 'todo.txt')).toBe('✓Rye | Oats +2 @home')
    expect(preview('x rays\nOats', 'list.txt')).toBe('x rays | Oats')
  })
})

describe('Org mode import', () => {
  const text = `#+TITLE: Trip
#+STARTUP: overview
* Packing [1/3]
** TODO [#A] Tent :camp:ana:
   SCHEDULED: <2026-01-02 Fri>
   It is in the cellar.
** DONE [[https://a.example/b][Rope]]
   CLOSED: [2026-01-01 Thu 10:00]
   :PROPERTIES:
   :ID: 123
   :END:
** CANCELLED Kite
* Food
# for two days
- [X] Rye
  - [ ] dark
- [-] Oats
`

  test('imports Org tasks with their done state and the headings between them, without metadata or notes', () => {
    expect(asNewLists(text, 'trip.org')).toEqual([
      'Trip: §Packing | Tent | ✓Rope (https://a.example/b) | §Food | ✓Rye | dark | Oats',
    ])
    expect(preview(text, 'trip.org')).toBe(
      '(Trip) | §Packing | Tent | (It is in the cellar.) | ✓Rope (https://a.example/b) | §Food | ✓Rye | dark | Oats',
    )
    expect(asNewLists('* TODO Rye\n* DONE Oats\n', '')).toEqual(['List: Rye | ✓Oats'])
  })

  test('reads the states that an Org file defines, and tags in any script', () => {
    const tasks = '* WAIT Parcel :büro:家:\n* FIXED [#B] Tap\n* KILL Old plan\n* OK Go\n'
    const wanted = 'Parcel | ✓Tap | ✓Old plan | ✓Go'
    expect(preview(`#+TODO: TODO(t) WAIT(w@/!) | FIXED(f) KILL\n#+seq_todo: NEW OK\n${tasks}`, 'a.org')).toBe(wanted)
    expect(preview('#+TYP_TODO: Später | ERLEDIGT\r\n* Später Rye\r\n* ERLEDIGT Oats\r\n', '')).toBe('Rye | ✓Oats')
    expect(preview('* NASA visit\n* Oats\n', 'a.org')).toBe('NASA visit | Oats')
  })

  test('turns Org headings with tasks into lists, and headings without tasks into items', () => {
    expect(asNewLists('* Food\n** TODO Rye\n* Tools\n** DONE Nails\n', 'a.org')).toEqual(['Food: Rye', 'Tools: ✓Nails'])
    expect(preview('* Rye\n* Oats\n', 'a.org')).toBe('Rye | Oats')
  })
})

test('imports Logseq tasks from Markdown without their properties', () => {
  expect(preview('- TODO Rye\n- DONE Oats\n  collapsed:: true\n- LATER Rice\n', 'a.md')).toBe('Rye | ✓Oats | Rice')
})

test('imports a plain YAML sequence as items', () => {
  expect(preview('- Rye\n- Oats: 2\n', 'a.yaml')).toBe('Rye | Oats: 2')
})
